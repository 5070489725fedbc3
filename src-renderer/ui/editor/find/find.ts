import { historyKeymap } from '@codemirror/commands';
import { type Extension, StateEffect, StateField } from '@codemirror/state';
import {
  type Command,
  Decoration,
  type DecorationSet,
  type EditorView,
  getPanel,
  keymap,
  type Panel,
  runScopeHandlers,
  showPanel,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view';
import { literalSource } from '@shared/literal-source';
import { h, render } from 'vue';
import FindBar from './FindBar.vue';
import type { Matches, Query } from './matching';
import { matchesIn } from './places';
import { matchesChanged, Search } from './search';

/** Each mark is an element to lay out. With more in sight, only the selection shows a match. */
const MOST_MARKS = 2000;
/** A longer selection does not become the query. Characters. */
const LONGEST_TAKEN = 100;

const mark = Decoration.mark({ class: 'cm-searchMatch' });
const selectedMark = Decoration.mark({ class: 'cm-searchMatch cm-searchMatch-selected' });

function marksOf({ visibleRanges, state }: EditorView, matches: Matches): DecorationSet {
  const places = visibleRanges.flatMap((range) => matchesIn(matches, range, MOST_MARKS + 1));
  if (places.length > MOST_MARKS) return Decoration.none;
  const { main } = state.selection;
  // A match that spans a fold is in two ranges.
  const marks = places
    .filter(({ from, to }, at) => from < to && from !== places[at - 1]?.from)
    .map(({ from, to }) => (from === main.from && to === main.to ? selectedMark : mark).range(from, to));
  return Decoration.set(marks);
}

const setOpen = StateEffect.define<boolean>();
const isOpen = StateField.define<boolean>({
  create: () => false,
  update: (before, { effects }) => effects.findLast((effect) => effect.is(setOpen))?.value ?? before,
  provide: (field) => showPanel.from(field, (shown) => (shown ? bar : null)),
});

const finder = ViewPlugin.define(
  (view) => ({
    search: new Search(view),
    marks: Decoration.none,
    update({ state, changes, docChanged, transactions }: ViewUpdate) {
      const isShown = state.field(isOpen);
      if (isShown && docChanged) this.search.restart();
      const isOutdated = transactions.some(({ effects }) => effects.some((each) => each.is(matchesChanged)));
      if (this.search.matches) this.marks = marksOf(view, this.search.matches);
      // While the user types, the old marks stay until the new ones are known.
      else this.marks = isShown && !isOutdated ? this.marks.map(changes) : Decoration.none;
    },
    destroy() {
      this.search.stop();
    },
  }),
  { decorations: ({ marks }) => marks },
);

function bar(view: EditorView): Panel {
  const dom = document.createElement('div');
  dom.addEventListener('keydown', (event) => {
    // A field has its own undo.
    const scopes = event.target instanceof HTMLInputElement ? ['find'] : ['find', 'findButton'];
    if (scopes.some((each) => runScopeHandlers(view, event, each))) event.preventDefault();
  });
  const draw = () => {
    const search = view.plugin(finder)?.search;
    if (search)
      render(h(FindBar, { search, readonly: view.state.readOnly, onClose: () => close(view) }), dom);
  };
  return {
    dom,
    top: true,
    mount: draw,
    update({ state, startState }) {
      if (state.readOnly !== startState.readOnly) draw();
    },
    destroy: () => render(null, dom),
  };
}

/** The query that finds a selected text. It is empty for a plain query of several lines, which the field cannot hold. */
function queryFor(selected: string, { regexp }: Query): string {
  // A selection to the end of a line includes the CR of a CRLF.
  const text = selected.replace(/\r(?=\n|$)/g, '');
  if (!regexp) return /[\n\r]/.test(text) ? '' : text;
  return literalSource(text).replaceAll('\n', '\\n').replaceAll('\r', '\\r');
}

const open: Command = (view) => {
  const search = view.plugin(finder)?.search;
  if (!search) return false;
  const { from, to } = view.state.selection.main;
  const selected = view.hasFocus && to - from <= LONGEST_TAKEN ? view.state.sliceDoc(from, to) : '';
  const text = queryFor(selected, search.query.value);
  search.setQuery(text === '' ? {} : { text });
  view.dispatch({ effects: setOpen.of(true) });
  const field = getPanel(view, bar)?.dom.querySelector('input');
  field?.focus();
  // A bar that was open already draws the new query a moment later.
  queueMicrotask(() => field?.select());
  return true;
};

const close: Command = (view) => {
  if (!view.state.field(isOpen)) return false;
  view.plugin(finder)?.search.stop();
  view.focus();
  view.dispatch({ effects: setOpen.of(false) });
  return true;
};

function go(direction: 'next' | 'previous'): Command {
  return (view) => {
    const search = view.plugin(finder)?.search;
    if (!search?.query.value.text) return open(view);
    if (!view.state.field(isOpen)) view.dispatch({ effects: setOpen.of(true) });
    search[direction]();
    return true;
  };
}

const scope = 'editor find';

/** Find and replace. CodeMirror's own search runs in the window's thread, where one query can block it for good. */
export const find: Extension = [
  isOpen,
  finder,
  keymap.of([
    { key: 'Mod-f', run: open, scope },
    { key: 'F3', run: go('next'), shift: go('previous'), scope },
    { key: 'Mod-g', run: go('next'), shift: go('previous'), scope },
    { key: 'Escape', run: close, scope },
    ...historyKeymap.map((binding) => ({ ...binding, scope: 'findButton' })),
  ]),
];
