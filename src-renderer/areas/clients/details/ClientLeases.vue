<script setup lang="ts">
import type { ClientDetails } from '@shared/contract/clients';
import { leaseText } from '@shared/lease-id';
import { t } from '../../../i18n/text';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import UiBadge from '../../../ui/UiBadge.vue';
import { formatClock, formatNumber } from '../../../words/format';
import PaneSection from './PaneSection.vue';

/** The leases that a client renews, or did. */
const { leases } = defineProps<{ leases: ClientDetails['leases'] }>();
const tones = { renewed: 'ok', lapsed: 'warn', revoked: 'muted' } as const;

function factsOf({ member, ttl, renewals, lastRenewedAt }: ClientDetails['leases'][number]): string {
  return [
    member,
    ...(ttl ? [t('clients.lease.ttl', { n: formatNumber(ttl) })] : []),
    t('clients.lease.renewals', { n: formatNumber(renewals), at: formatClock(lastRenewedAt) }, renewals),
  ].join(' · ');
}
</script>

<template>
  <PaneSection :title="t('clients.column.leases')" :count="leases.length">
    <li v-for="each in leases" :key="each.lease">
      <p class="flex flex-wrap items-center gap-x-2">
        <PlaceLink
          class="font-mono text-xs"
          area="leases"
          :parts="{ lease: leaseText(each.lease) }"
          :title="t('keys.key.openLease')"
          >{{ leaseText(each.lease) }}</PlaceLink
        >
        <UiBadge :tone="tones[each.state]">{{ t(`clients.leaseState.${each.state}`) }}</UiBadge>
      </p>
      <p class="text-xs text-ink-muted">{{ factsOf(each) }}</p>
    </li>
  </PaneSection>
</template>
