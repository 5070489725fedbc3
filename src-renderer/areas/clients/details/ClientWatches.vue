<script setup lang="ts">
import type { ClientDetails } from '@shared/contract/clients';
import { computed } from 'vue';
import { rangeText } from '../../../i18n/range-text';
import { t } from '../../../i18n/text';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import KeyText from '../../../values/KeyText.vue';
import { formatClock, formatNumber, shortened } from '../../../words/format';
import { partsInKeys } from '../state/range-place';
import PaneSection from './PaneSection.vue';

/** A client's watches, each with where it began and how far it has come. */
const { watches } = defineProps<{ watches: ClientDetails['watches'] }>();

const shown = computed(() =>
  watches.map((watch) => {
    const { id, member, startRevision, revision, end } = watch;
    const facts = [
      member,
      startRevision === null
        ? t('clients.watch.fromNow')
        : t('clients.watch.from', { revision: formatNumber(startRevision) }),
      revision === null
        ? t('clients.watch.unconfirmed')
        : t('clients.watch.at', { revision: formatNumber(revision) }),
    ];
    return {
      id,
      end,
      keys: shortened(rangeText(watch)),
      parts: partsInKeys(watch),
      facts: facts.join(' · '),
    };
  }),
);
</script>

<template>
  <PaneSection :title="t('clients.column.watches')" :count="shown.length">
    <li v-for="{ id, keys, parts, facts, end } in shown" :key="id">
      <p class="font-mono text-xs wrap-anywhere">
        <PlaceLink v-if="parts" area="keys" :parts="parts" :title="t('clients.openKeys')"
          ><KeyText :text="keys"
        /></PlaceLink>
        <KeyText v-else :text="keys" />
      </p>
      <p class="text-xs text-ink-muted">{{ facts }}</p>
      <p v-if="end" class="text-xs" :class="end.by === 'client' ? 'text-ink-muted' : 'text-warn'">
        {{ t(`clients.watchEnd.${end.by}`, { at: formatClock(end.at) }) }}
      </p>
    </li>
  </PaneSection>
</template>
