<script setup lang="ts">
import { jsonLanguage } from '@codemirror/lang-json';
import { Chunk, MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorState, type Extension, Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { computed, onBeforeUnmount, onMounted, ref, useTemplateRef, watch } from 'vue';
import { t } from '../../i18n/text';
import { steadyHeights, stopCircles } from './diff/aligning';
import { copiesFrom } from './diff/copying';
import { forAnyDepth } from './any-depth';
import { forgetGaps } from './gaps';
import { useEditorPhrases } from './phrases';
import { removesMuch, removesSigns } from './removed-lines';
import { basics, reading } from './setup';
import { withShortLines } from './diff/short-lines';
import { type ShownDiff, shownDiff } from './diff/shown-diff';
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

/** A new view gives the gap in a long line no height, and so goes on to draw the whole line, for which a browser may need minutes. */
function redrawGaps(view: EditorView): void {
  forgetGaps(view);
  view.dispatch({});
}

function side(label: string, text: string): Extension {
  return [
    basics(phrases),
    diffTheme,
    reading,
    copiesFrom(text),
    EditorState.readOnly.of(true),
    EditorView.lineWrapping,
    // A dialog's focus only goes to what has a tab index.
    EditorView.contentAttributes.of({ 'aria-label': label, 'aria-readonly': 'true', tabindex: '0' }),
    language === 'json' ? forAnyDepth(jsonLanguage) : [],
  ];
}

const compared = computed(() => shownDiff(before, after));
const documentOf = (text: string) => Text.of(text.split('\n'));
/** Each caller gets a copy of the changes, because the library changes the list. */
const configOf = ({ changes }: ShownDiff) => ({ override: () => [...changes] });
const hasBreaks = ref(false);

const folding = () => (collapsed ? { collapseUnchanged: { margin: 3, minSize: 6 } } : {});

/** null when what was removed cannot be drawn between the other lines. */
function inline(parent: HTMLElement, diff: ShownDiff): EditorView | null {
  const [original, doc, diffConfig] = [documentOf(diff.before), documentOf(diff.after), configOf(diff)];
  const chunks = Chunk.build(original, doc, diffConfig);
  if (removesMuch(original, chunks) || removesSigns(original, chunks)) return null;
  const merge = unifiedMergeView({ original, mergeControls: false, diffConfig, ...folding() });
  const view = new EditorView({ parent, doc, extensions: [side(afterLabel, after), merge] });
  redrawGaps(view);
  return view;
}

function sideBySide(parent: HTMLElement, diff: ShownDiff): MergeView {
  const short = withShortLines(diff);
  hasBreaks.value = short.before.length > diff.before.length || short.after.length > diff.after.length;
  const [a, b, diffConfig] = [documentOf(short.before), documentOf(short.after), configOf(short)];
  const chunks = Chunk.build(a, b, diffConfig);
  const [endsA, endsB] = [chunks.map(({ toA }) => toA), chunks.map(({ toB }) => toB)];
  const sides = new MergeView({
    parent,
    a: { doc: a, extensions: [side(beforeLabel, before), steadyHeights(a, endsA)] },
    b: { doc: b, extensions: [side(afterLabel, after), steadyHeights(b, endsB)] },
    diffConfig,
    ...folding(),
  });
  stopCircles(sides);
  return sides;
}

let shown: EditorView | MergeView | null = null;

function show(): void {
  if (!host.value) return;
  shown?.destroy();
  hasBreaks.value = false;
  shown = layout === 'inline' ? inline(host.value, compared.value) : null;
  shown ??= sideBySide(host.value, compared.value);
}

onMounted(show);
watch(() => [before, after, beforeLabel, afterLabel, layout, language, collapsed], show);
onBeforeUnmount(() => shown?.destroy());
</script>

<template>
  <p v-if="compared.isCut" class="border-b border-line px-2.5 py-1 text-xs text-warn">
    {{ t('ui.diff.cut') }}
  </p>
  <p v-if="hasBreaks" class="border-b border-line px-2.5 py-1 text-xs text-ink-muted">
    {{ t('ui.diff.breaks') }}
  </p>
  <div ref="host"></div>
</template>
