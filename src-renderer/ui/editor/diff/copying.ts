import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

/** Makes Copy give the selected part of the real text, in an editor that shows this text with more line breaks. */
export function copiesFrom(real: string): Extension {
  return EditorView.clipboardOutputFilter.of((text, state) => {
    const { from, to, empty } = state.selection.main;
    return empty ? text : realPart(real, state.sliceDoc(0, to), from);
  });
}

/** What `shown` has from a position on, without the line breaks that `real` lacks. Both begin at the same place. */
export function realPart(real: string, shown: string, from: number): string {
  let [start, end] = [0, 0];
  for (let at = 0; at < shown.length; at++) {
    if (shown[at] === real[end]) end++;
    if (at < from) start = end;
  }
  return real.slice(start, end);
}
