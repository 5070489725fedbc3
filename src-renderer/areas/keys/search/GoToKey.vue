<script setup lang="ts">
import { fromText, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, ref, shallowRef, watch } from 'vue';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import type { PaletteItem } from '../../../ui/overlays/palette';
import UiPalette from '../../../ui/overlays/UiPalette.vue';
import { announceFailure } from '../../../words/announce';
import { shortenedToEnd } from '../../../words/format';
import { useBookmarks } from './queries/bookmarks';
import { useSearches } from './queries/search';
import type { Selection } from '../view/tabs';
import { noteOpened, recentKeys } from './recent';

/** The palette of keys: those opened lately and the bookmarked ones, or the best matches of what is typed. */
const { connection, selection } = defineProps<{ connection: ConnectionRef; selection: Selection | null }>();
const emit = defineEmits<{ open: [key: Uint8Array] }>();
const searches = useSearches();
const bookmarks = useBookmarks();
const typed = ref('');
const found = shallowRef<readonly string[]>([]);
const busy = ref(false);

watch(
  () => selection,
  (open) => open?.kind === 'key' && noteOpened(connection, open.path),
  { immediate: true },
);

const { state: status } = useLiveOf(
  () => (searches.isGoingTo ? connection : null),
  (to, signal) => engine.keys.status({ connection: to }, { signal }),
);
const isListed = computed(() => !['loading', 'failed'].includes(status.value?.phase.kind ?? 'loading'));

watch([typed, isListed], async ([text], _before, onCleanup) => {
  const abort = new AbortController();
  onCleanup(() => abort.abort());
  busy.value = true;
  const keys = await matchesOf(text, abort.signal);
  if (abort.signal.aborted) return;
  found.value = keys.map(toText);
  busy.value = false;
});

async function matchesOf(text: string, signal: AbortSignal): Promise<readonly Uint8Array[]> {
  const parsed = fromText(text);
  if (text === '' || !parsed.ok) return [];
  try {
    return await engine.keys.search.fuzzy({ connection, typed: parsed.bytes }, { signal });
  } catch (error) {
    if (!signal.aborted) announceFailure(error);
    return [];
  }
}

const items = computed((): readonly PaletteItem[] => {
  if (!searches.isGoingTo) return [];
  const groups = new Map(recentKeys(connection).map((key) => [key, t('search.goTo.recent')]));
  for (const { kind, name } of bookmarks.all) if (kind === 'key') groups.set(name, t('search.goTo.bookmark'));
  const keys = typed.value === '' ? [...groups.keys()] : found.value;
  return keys.map((key) => ({ id: key, title: shortenedToEnd(key), group: groups.get(key) }));
});

function whyEmpty(text: string): string {
  if (text === '') return t('search.goTo.start');
  if (busy.value) return t('search.goTo.busy');
  if (!isListed.value) return t('search.goTo.unlisted');
  return inTurn([
    t('search.goTo.none', { typed: text }),
    ...(status.value?.phase.kind === 'live' ? [] : [t('search.doubt.not-live')]),
    ...(status.value?.scope.kind === 'all' ? [] : [t('search.partial')]),
  ]);
}
function open(text: string): void {
  const key = fromText(text);
  if (key.ok) emit('open', key.bytes);
}
</script>

<template>
  <UiPalette
    v-model:open="searches.isGoingTo"
    v-model:filter="typed"
    paths
    :busy="busy"
    :items="items"
    :label="t('search.goTo.title')"
    :placeholder="t('search.goTo.placeholder')"
    :empty="whyEmpty"
    @choose="open"
  />
</template>
