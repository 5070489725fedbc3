<script setup lang="ts">
import { jsonLanguage } from '@codemirror/lang-json';
import { getChunks, getOriginalDoc, MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue';
import { forAnyDepth } from './any-depth';
import { withBrokenWords } from './broken-lines';
import { limitedDiff } from './limited-diff';
import { useEditorPhrases } from './phrases';
import { basics, reading } from './setup';
import { diffTheme } from './theme';

/** The view behind `UiDiff`. */
const { before, after, beforeLabel, afterLabel, layout, language, collapsed } = defineProps<{
  before: string;
  after: string;
  beforeLabel: string;
  afterLabel: string;
  layout: 'inline' | 'sides';
  language: 'text' | 'json';
  collapsed: boolean;
}>();
const host = useTemplateRef<HTMLElement>('host');
const phrases = useEditorPhrases();

/**
 * What was removed is drawn at once where it stands between the other lines: 30,000 lines take 4 s. Where the texts lie side by
 * side, only what is on the screen is drawn.
 */
const MOST_REMOVED = { lines: 3000, characters: 100_000, effort: 5000 ** 2 };

/** A line with more than plain ASCII can take a time that grows with the square of its length: 90,000 tabs take 11 s. */
const effortOf = (line: string) => (/[^ -~]/.test(line) ? line.length ** 2 : 0);

function removesMuch(state: EditorState): boolean {
  const original = getOriginalDoc(state);
  const lineAt = (at: number) => original.lineAt(Math.min(at, original.length)).number;
  let [lines, characters, effort] = [0, 0, 0];
  for (const { fromA, toA } of getChunks(state)?.chunks ?? []) {
    lines += lineAt(toA) - lineAt(fromA);
    characters += toA - fromA;
    if (lines > MOST_REMOVED.lines || characters > MOST_REMOVED.characters) return true;
    for (const line of original.sliceString(fromA, toA).split('\n')) effort += effortOf(line);
  }
  return effort > MOST_REMOVED.effort;
}

/**
 * Makes new views draw their gaps again. CodeMirror draws a part of a long line, and a gap for the rest. But a new view gives the
 * gap no height, and so goes on to draw the whole line, for which a browser may need minutes. The gaps are not a public API.
 */
function redrawGaps(...views: EditorView[]): void {
  for (const view of views) {
    Reflect.set(Object(Reflect.get(view, 'viewState')), 'lineGaps', []);
    view.dispatch({});
  }
}

function side(label: string): Extension {
  return [
    basics(phrases),
    diffTheme,
    reading,
    EditorState.readOnly.of(true),
    EditorView.lineWrapping,
    // A dialog's focus only goes to what has a tab index.
    EditorView.contentAttributes.of({ 'aria-label': label, 'aria-readonly': 'true', tabindex: '0' }),
    language === 'json' ? forAnyDepth(jsonLanguage) : [],
  ];
}

let shown: { destroy(): void } | null = null;

function show(): void {
  shown?.destroy();
  shown = null;
  if (!host.value) return;
  const [original, doc] = [withBrokenWords(before), withBrokenWords(after)];
  const folding = collapsed ? { collapseUnchanged: { margin: 3, minSize: 6 } } : {};
  if (layout === 'inline') {
    const diff = unifiedMergeView({
      original,
      mergeControls: false,
      diffConfig: { override: limitedDiff },
      ...folding,
    });
    const state = EditorState.create({ doc, extensions: [side(afterLabel), diff] });
    if (!removesMuch(state)) {
      const view = new EditorView({ parent: host.value, state });
      shown = view;
      redrawGaps(view);
      return;
    }
  }
  const sides = new MergeView({
    parent: host.value,
    a: { doc: original, extensions: side(beforeLabel) },
    b: { doc, extensions: side(afterLabel) },
    diffConfig: { override: limitedDiff },
    ...folding,
  });
  shown = sides;
  redrawGaps(sides.a, sides.b);
}

onMounted(show);
watch(() => [before, after, beforeLabel, afterLabel, layout, language, collapsed], show);
onBeforeUnmount(() => shown?.destroy());
</script>

<template>
  <div ref="host"></div>
</template>
