import { type BlockInfo, type EditorView, ViewPlugin } from '@codemirror/view';

interface Span {
  readonly from: number;
}

/** CodeMirror draws a part of a long line, and a gap for the rest. This is what it keeps for that, which is not a public API. */
interface ViewState {
  readonly viewport: Span;
  /** The viewport, and the lines outside it in which the selection begins or ends. */
  readonly viewports: readonly Span[];
  readonly visibleTop: number;
  readonly visibleBottom: number;
  readonly heightOracle: { readonly lineLength: number; readonly lineHeight: number };
  viewportLines: readonly BlockInfo[];
  lineGaps: readonly Span[];
  lineBlockAt(position: number): BlockInfo;
  updateLineGaps(gaps: readonly Span[]): void;
  ensureLineGaps: (current: readonly Span[], view?: EditorView) => readonly Span[];
  gapSize: (line: BlockInfo, from: number, to: number, ...more: unknown[]) => number;
  computeVisibleRanges: (changes?: unknown) => number;
}

const viewStateOf = (view: EditorView) => Reflect.get(view, 'viewState') as ViewState;

/** Makes CodeMirror work out its gaps again. */
export function forgetGaps(view: EditorView): void {
  viewStateOf(view).lineGaps = [];
}

/** After a jump from one end of a long line to the other, CodeMirror reuses the old gap, which then hides the text. */
const afterJumps = ViewPlugin.define(() => ({ top: 0 }), {
  eventObservers: {
    scroll(_, view) {
      const { scrollTop, clientHeight } = view.scrollDOM;
      if (Math.abs(scrollTop - this.top) > 2 * clientHeight) {
        forgetGaps(view);
        // CodeMirror does not measure after a scroll that began with the text out of view.
        view.requestMeasure();
      }
      this.top = scrollTop;
    },
  },
});

/** CodeMirror always draws the lines at both ends of the selection. Outside the viewport it gives them no gaps, which can take minutes. */
const atSelection = ViewPlugin.define((view) => {
  const state = viewStateOf(view);
  const { ensureLineGaps, computeVisibleRanges } = state;
  state.ensureLineGaps = (...args) => {
    const shown = state.viewportLines;
    const lines = state.viewports.flatMap((each) =>
      each === state.viewport ? shown : asIfShown(state, each),
    );
    state.viewportLines = lines;
    const gaps = ensureLineGaps.apply(state, args);
    state.viewportLines = shown;
    return gaps;
  };
  // CodeMirror does not look for gaps while it has none and its viewport is short. This is its next step in any case.
  state.computeVisibleRanges = (changes) => {
    if (state.lineGaps.length === 0) state.updateLineGaps(state.ensureLineGaps([]));
    return computeVisibleRanges.call(state, changes);
  };
  return {};
});

/** A line outside the viewport, moved so that its nearer end is in view. CodeMirror needs some drawn text to work out a gap's height. */
function asIfShown(state: ViewState, { from }: Span): BlockInfo[] {
  const line = state.lineBlockAt(from);
  return (typeof line.type === 'object' ? line.type : [line]).map((block) => {
    const top = from < state.viewport.from ? state.visibleBottom - block.height : state.visibleTop;
    return Object.create(block, { top: { value: top } }) as BlockInfo;
  });
}

/** CodeMirror works out a gap's height from the drawn part of its line. Without one it gets NaN, and then draws megabytes of the line. */
const withHeights = ViewPlugin.define((view) => {
  const state = viewStateOf(view);
  const { gapSize } = state;
  state.gapSize = (line, from, to, ...more) => {
    const size = gapSize.call(state, line, from, to, ...more);
    const { lineLength, lineHeight } = state.heightOracle;
    return Number.isFinite(size) && size > 0 ? size : ((to - from) / lineLength) * lineHeight;
  };
  return {};
});

/** Keeps the gaps in long lines where they belong. */
export const gaps = [afterJumps, withHeights, atSelection];
