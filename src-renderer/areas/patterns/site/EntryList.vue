<script setup lang="ts">
import { KeyRound, Timer } from '@lucide/vue';
import { isSingleKey, type Site, type SiteEntry, type SiteState } from '@shared/contract/patterns';
import { leaseText } from '@shared/lease-id';
import { computed } from 'vue';
import { useActions } from '../../../actions/use-actions';
import { t } from '../../../i18n/text';
import { useColumns } from '../../../lists/columns';
import { useHeldList } from '../../../lists/held-list';
import { useFollowedRow } from '../../../lists/followed-row';
import ListView from '../../../lists/ListView.vue';
import { openPlace } from '../../../navigation/open-place';
import { copyAnnounced } from '../../../words/announce';
import { shortened } from '../../../words/format';
import LeaseLeft from './LeaseLeft.vue';
import { clockOf, queueOf } from './words';

/** The instances of a service, or the queue of an election or a lock. */
const { site, state } = defineProps<{ site: Site; state: SiteState }>();

const looks = computed(() => ({
  service: { width: 64, grows: 1, sorts: true },
  address: { width: 150, grows: 3, sorts: true, names: true },
  metadata: { width: 100, grows: 3 },
  place: { width: 76 },
  who: { width: 120, grows: 1, names: true },
  token: { width: 56, figures: true, hint: t('patterns.columnHint.token') },
  left: { width: 96 },
  since: { width: 110, hint: t('patterns.columnHint.since') },
  key: { width: 160, grows: 2, extra: true },
}));
type Id = keyof typeof looks.value;
const ofQueue: readonly Id[] = isSingleKey(site)
  ? ['place', 'who', 'left', 'key']
  : ['place', 'who', 'token', 'left', 'since', 'key'];
const ids: readonly Id[] =
  site.pattern === 'discovery' ? ['service', 'address', 'left', 'since', 'metadata', 'key'] : ofQueue;
const columns = useColumns(site.pattern, () =>
  ids.map((id) => ({ id, title: t(`patterns.column.${id}`), ...looks.value[id] })),
);

const keyOf = ({ name }: SiteEntry) => site.prefix + name;
const queue = computed(() => queueOf(state.entries));
const texts: Readonly<Record<Id, (entry: SiteEntry) => string>> = {
  service: ({ service }) => service,
  address: ({ who }) => who,
  who: ({ who }) => who,
  metadata: ({ metadata }) => metadata,
  place: (entry) => {
    if (entry === queue.value.holder)
      return t(site.pattern === 'lock' ? 'patterns.place.lock' : 'patterns.place.election');
    const n = queue.value.waiting.indexOf(entry) + 1;
    return n > 0 ? t('patterns.place.waits', { n }) : t('patterns.place.nested');
  },
  token: ({ createRevision }) => createRevision,
  left: ({ lease }) => (lease === null ? '' : leaseText(lease)),
  since: ({ since }) =>
    since === null ? t('patterns.before', { time: clockOf(state.listedAt) }) : clockOf(since),
  key: keyOf,
};
const cellOf = (entry: SiteEntry, id: Id) => ({ text: texts[id](entry) });
const list = useHeldList(() => state.entries, columns, cellOf);
const active = useFollowedRow(list, keyOf);

const openKey = (entry?: SiteEntry) =>
  entry && openPlace({ area: 'keys', connection: null, parts: { key: keyOf(entry) } });
const actions = useActions<SiteEntry>('patterns', [
  { id: 'key', section: 'open', title: () => t('keys.key.open'), icon: KeyRound, run: openKey },
  {
    id: 'lease',
    section: 'open',
    title: () => t('keys.key.openLease'),
    icon: Timer,
    applies: ({ lease }) => lease !== null,
    run: (entry) => openPlace({ area: 'leases', connection: null, parts: { lease: texts.left(entry) } }),
  },
]);
</script>

<template>
  <ListView
    v-model:active="active"
    :list="list"
    :label="t(`patterns.name.${site.pattern}`)"
    :columns="columns"
    :cell-of="cellOf"
    :row-height="24"
    :copy-row="({ who }) => copyAnnounced(who, t('ui.copied'))"
    :menu-of="(entry) => actions.menu(entry)"
    @choose="(index) => openKey(list.peek(index))"
  >
    <template #row="{ row, columns: wanted }">
      <div v-if="row" class="list-row h-full text-sm">
        <span
          v-for="id in wanted"
          :key="id"
          class="cell"
          :dir="id === 'token' ? 'rtl' : undefined"
          :class="{
            'font-mono text-xs': id === 'address' || id === 'who' || id === 'key',
            'text-ink-muted': id === 'metadata' || id === 'since',
            'text-right': id === 'token',
            'font-semibold text-leader': id === 'place' && row === queue.holder,
          }"
          :data-hint="id === 'metadata' || id === 'address' ? texts[id](row) : undefined"
        >
          <LeaseLeft v-if="id === 'left'" :listed-at="state.listedAt" :lease="row.lease" :term="row.term" />
          <template v-else>{{ shortened(texts[id](row), 400) }}</template>
        </span>
      </div>
    </template>
  </ListView>
</template>
