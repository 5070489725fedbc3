import type { EditorState, Extension } from '@codemirror/state';
import { Decoration, MatchDecorator, showPanel, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { t } from '../../i18n/text';

/** A number that is a time from 2001 to 2036, in seconds, milliseconds, microseconds or nanoseconds. */
const UNIX_TIME = /(?<![\w.-])(?:1\d|20)\d{8}(?:\d{3}){0,3}(?![\w-])/g;
/** More than the longest of them. Characters. */
const AROUND = 21;

function timeText(digits: string): string {
  const iso = new Date(Number(digits.slice(0, 13).padEnd(13, '0'))).toISOString();
  return t('ui.editor.unixTime', { time: iso.replace('T', ' ').replace(/(\.000)?Z/, '') });
}

const marker = new MatchDecorator({
  regexp: UNIX_TIME,
  decoration: ([digits]) =>
    Decoration.mark({ class: 'cm-time', attributes: { 'data-hint': timeText(digits) } }),
  // Without it, a keystroke searches its whole line, which may have a million characters.
  boundary: /[^\w.-]/,
});

const marks = ViewPlugin.define(
  (view) => ({
    found: marker.createDeco(view),
    update(change: ViewUpdate) {
      this.found = marker.updateDeco(change, this.found);
    },
  }),
  { decorations: ({ found }) => found },
);

function timeAtCursor({ doc, selection }: EditorState): string | undefined {
  const { head } = selection.main;
  const from = Math.max(0, head - AROUND);
  const near = [...doc.sliceString(from, head + AROUND).matchAll(UNIX_TIME)];
  return near.find(
    ({ 0: digits, index }) => from + index <= head && head <= from + index + digits.length,
  )?.[0];
}

const atCursor = showPanel.compute(['doc', 'selection'], (state) => {
  const digits = timeAtCursor(state);
  if (digits === undefined) return null;
  const line = { className: 'cm-time-line', role: 'status', textContent: timeText(digits) };
  return () => ({ dom: Object.assign(document.createElement('p'), line) });
});

/** Says what time a number would be: under the pointer, and below the editor for the one at the cursor. */
export const unixTimes: Extension = [marks, atCursor];
