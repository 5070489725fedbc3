<script setup lang="ts">
import {
  CaseSensitive,
  ChevronsDownUp,
  ChevronsUpDown,
  Crosshair,
  KeyRound,
  Plus,
  RefreshCw,
  TextSearch,
} from '@lucide/vue';
import type { TreeSummary } from '@shared/contract/keys';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import { formatNumber } from '../../../words/format';
import { runCommand } from '../../../actions/commands';
import { shortcutText } from '../../../actions/shortcut';
import type { MenuItem } from '../../../ui/overlays/menu';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import UiSearchInput from '../../../ui/form/UiSearchInput.vue';
import DelimiterMenu from './DelimiterMenu.vue';
import { permissionsMenuItem } from './permission-marks';
import { previewMenu } from '../preview/previews';
import type { KeysView } from '../view/view';

/** Search over all keys, the grouping into folders, and actions on the whole tree. */
const {
  view,
  summary,
  filtered,
  canReveal,
  createRefusal,
  canSample,
  keyspacesRefusal = null,
  ofAll = [],
} = defineProps<{
  view: KeysView;
  summary: TreeSummary | null;
  filtered: boolean;
  /** Whether the open key or folder can be revealed in the tree. */
  canReveal: boolean;
  /** Why a key cannot be created now; null when it can. */
  createRefusal: string | null;
  /** Whether sample keys can be put now. */
  canSample: boolean;
  /** Why the sample keyspaces cannot be put now. */
  keyspacesRefusal?: string | null;
  /** The actions on all keys. */
  ofAll?: readonly MenuItem[];
}>();
const emit = defineEmits<{
  create: [];
  sample: [];
  keyspaces: [];
  reveal: [];
  reload: [];
  expandAll: [];
  collapseAll: [];
  /** Moves to the first row of the tree. */
  enter: [];
}>();
const field = useTemplateRef<{ readonly focus: () => void; readonly select: () => void }>('field');

const typed = computed({
  get: () => view.typed.value,
  set: (text) => view.search(text),
});
const problem = computed(() => {
  const parsed = view.parsed.value;
  return parsed.ok ? null : t('keys.toolbar.searchFail', { found: parsed.found, position: parsed.at + 1 });
});
const hits = computed(() => {
  if (!filtered || !summary) return null;
  const { keys, searched, of } = summary;
  const named = { n: formatNumber(keys), searched: formatNumber(searched), of: formatNumber(of) };
  return t(searched < of ? 'keys.toolbar.searching' : 'keys.toolbar.hits', named, keys);
});

/** With a capital in the field the case counts anyway. */
const caseHint = computed(() => {
  if (view.ignoresCase.value) return t('keys.toolbar.anyCase');
  return t(view.matchCase.value ? 'keys.toolbar.exactCase' : 'keys.toolbar.capital');
});

const items = computed<readonly MenuItem[]>(() => [
  {
    kind: 'item',
    id: 'reveal',
    label: t('keys.toolbar.reveal'),
    icon: Crosshair,
    disabled: !canReveal,
    run: () => emit('reveal'),
  },
  {
    kind: 'item',
    id: 'expand',
    label: t('keys.toolbar.expandAll'),
    icon: ChevronsUpDown,
    disabled: view.delimiter.value === '',
    run: () => emit('expandAll'),
  },
  {
    kind: 'item',
    id: 'collapse',
    label: t('keys.toolbar.collapseAll'),
    icon: ChevronsDownUp,
    disabled: view.delimiter.value === '',
    run: () => emit('collapseAll'),
  },
  { kind: 'separator' },
  ...ofAll,
  { kind: 'separator' },
  {
    kind: 'item',
    id: 'sample',
    label: t('keys.empty.sample'),
    icon: KeyRound,
    disabled: !canSample,
    run: () => emit('sample'),
  },
  {
    kind: 'item',
    id: 'keyspaces',
    label: t('contents.samples.put'),
    hint: keyspacesRefusal ?? t('contents.samples.hint'),
    icon: KeyRound,
    disabled: keyspacesRefusal !== null,
    run: () => emit('keyspaces'),
  },
  { kind: 'item', id: 'reload', label: t('keys.toolbar.reload'), icon: RefreshCw, run: () => emit('reload') },
  { kind: 'separator' },
  ...previewMenu(),
  permissionsMenuItem(),
]);

defineExpose({
  focus() {
    field.value?.focus();
    field.value?.select();
  },
});
</script>

<template>
  <div class="shrink-0 border-b border-line">
    <div role="toolbar" :aria-label="t('keys.toolbar.label')" class="flex h-9 items-center gap-1 px-1.5">
      <UiSearchInput
        ref="field"
        v-model="typed"
        mono
        class="min-w-0 flex-1"
        :label="t('keys.toolbar.search')"
        :placeholder="t('keys.toolbar.searchHint')"
        :invalid="problem !== null"
        :title="shortcutText('Mod+F')"
        @results="emit('enter')"
      />
      <UiIconButton :icon="TextSearch" :label="t('search.open')" @click="runCommand('keys.find')" />
      <DelimiterMenu :view="view" />
      <UiIconButton
        :icon="Plus"
        :label="createRefusal ?? t('keys.toolbar.newKey')"
        :disabled="createRefusal !== null"
        @click="emit('create')"
      />
      <UiMenu :label="t('keys.tree.actions')" :items="items" align="end" />
    </div>
    <p v-if="problem" class="px-3 pb-1.5 text-xs text-danger" role="alert">{{ problem }}</p>
    <div v-else-if="hits" class="flex items-start gap-1 pr-1.5 pb-1 pl-3">
      <p class="min-w-0 flex-1 py-0.5 text-xs text-ink-muted" role="status">{{ hits }}</p>
      <UiIconButton
        :icon="CaseSensitive"
        size="sm"
        :label="caseHint"
        :pressed="!view.ignoresCase.value"
        @click="view.chooseCase(view.ignoresCase.value)"
      />
    </div>
  </div>
</template>
