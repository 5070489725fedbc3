import type { MergeView } from '@codemirror/merge';
import type { Extension, Text } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';

class Nothing extends WidgetType {
  override get estimatedHeight(): number {
    return 0;
  }

  override toDOM(): HTMLElement {
    return document.createElement('div');
  }
}

const nothing = Decoration.widget({ widget: new Nothing(), block: true, side: -1 });

/**
 * Puts an empty block at each place where a diff may put a spacer to align its sides. A block changes how CodeMirror guesses
 * the height of the lines around it. So a spacer alone can make its own side too high, and then jumps from side to side without end.
 */
export function steadyHeights(doc: Text, chunkEnds: readonly number[]): Extension {
  const blocks = chunkEnds.filter((at) => at < doc.length).map((at) => nothing.range(at));
  return EditorView.decorations.of(Decoration.set(blocks));
}

/** Sides that had the same heights and lines in view so often, in this many of the last alignments, go in a circle. */
const CIRCLE = { repeats: 4, among: 32 };

/** Stops a diff from aligning its sides when that goes in a circle, as wrong guesses can still make it. `measure` is not a public API. */
export function stopCircles(sides: MergeView): void {
  const align: unknown = Reflect.get(sides, 'measure');
  if (typeof align !== 'function') return;
  let last: readonly string[] = [];
  Reflect.set(sides, 'measure', () => {
    const now = JSON.stringify(
      [sides.a, sides.b].map((view) => [Math.round(view.contentHeight), view.viewport]),
    );
    if (last.filter((each) => each === now).length >= CIRCLE.repeats) return;
    last = [now, ...last].slice(0, CIRCLE.among);
    Reflect.apply(align, sides, []);
  });
}
