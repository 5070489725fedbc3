import { type EditorView, ViewPlugin } from '@codemirror/view';

/** CodeMirror draws a part of a long line, and a gap for the rest. This makes it work out the gaps again. They are not a public API. */
export function forgetGaps(view: EditorView): void {
  Reflect.set(Object(Reflect.get(view, 'viewState')), 'lineGaps', []);
}

/** After a jump from one end of a long line to the other, CodeMirror reuses the old gap, which then hides the text. */
export const gapsAfterJumps = ViewPlugin.define(() => ({ top: 0 }), {
  eventObservers: {
    scroll(_, view) {
      const { scrollTop, clientHeight } = view.scrollDOM;
      if (Math.abs(scrollTop - this.top) > 2 * clientHeight) forgetGaps(view);
      this.top = scrollTop;
    },
  },
});
