<script setup lang="ts">
import { Ban, Plus } from '@lucide/vue';
import type { LeaseRow } from '@shared/contract/leases';
import { leaseText, readLeaseId } from '@shared/lease-id';
import { computed, ref } from 'vue';
import { t } from '../../i18n/text';
import type { ComboboxOption } from '../../ui/form/combobox';
import UiCombobox from '../../ui/form/UiCombobox.vue';
import { formatNumber } from '../../words/format';
import { useLeaseClock } from './time/clock';
import GrantLease from './GrantLease.vue';
import LeaseTime from './LeaseTime.vue';
import { useLeaseRows } from './lease-rows';
import { leftText } from './time/lease-time';
import { useLeases } from './store';

/** Asks for a lease, as `leaseField` of `Area`: an ID can be typed, or chosen from the leases of the connection. */
const { id, invalid, describedBy, placeholder } = defineProps<{
  id?: string | undefined;
  invalid?: boolean | undefined;
  describedBy?: string | undefined;
  placeholder?: string | undefined;
}>();
defineOptions({ inheritAttrs: false });
const text = defineModel<string>({ required: true });
const leases = useLeases();
const clock = useLeaseClock();

/** More would not be read through. */
const MAX_OPTIONS = 50;
const search = ref<string | null>(null);
const { list, row } = useLeaseRows(() => {
  const { connection } = leases;
  // By ID, so that no row moves under the pointer; the latest come first, mostly.
  return connection && search.value !== null
    ? { connection, sort: 'id', descending: true, search: search.value }
    : null;
});
/** The last known ones stay while a search is under way. */
const found = computed<readonly LeaseRow[]>((before) => {
  if (list.version.value === 0) return before ?? [];
  return Array.from({ length: Math.min(list.length.value, MAX_OPTIONS) }, (_, at) => row(at) ?? []).flat();
});

const options = computed<readonly ComboboxOption[]>(() => [
  ...(search.value === '' ? [{ value: 'none', label: t('leases.field.none'), icon: Ban }] : []),
  ...found.value.map((lease) => ({ value: lease.id, label: leaseText(lease.id), hint: hintOf(lease) })),
  { value: 'grant', label: t('leases.field.grant'), icon: Plus, pinned: true },
]);
function hintOf(lease: LeaseRow): string {
  const left = leftText(clock.remaining(lease), leases.isUnanswered);
  if (typeof lease.keys !== 'number') return left;
  const keys = t('leases.spoken.keys', { n: formatNumber(lease.keys) }, lease.keys);
  return t('leases.field.hint', { left, keys });
}
const note = computed(() => {
  const more = list.length.value - MAX_OPTIONS;
  if (more > 0) return t('leases.field.more', { n: formatNumber(more) });
  return search.value && list.version.value > 0 && list.length.value === 0 ? t('leases.field.noMatch') : null;
});

const granting = ref(false);
function choose(value: string): void {
  if (value === 'grant') granting.value = true;
  else text.value = value === 'none' ? '' : leaseText(value);
}
</script>

<template>
  <UiCombobox
    :id="id"
    v-model="text"
    mono
    :options="options"
    :list-label="t('leases.list')"
    :note="note"
    :placeholder="placeholder"
    :invalid="invalid"
    :described-by="describedBy"
    @search="(now) => (search = now)"
    @choose="choose"
  >
    <template #state>
      <LeaseTime class="text-sm" :lease="readLeaseId(text)" />
    </template>
  </UiCombobox>
  <GrantLease
    v-if="leases.connection"
    v-model:open="granting"
    :connection="leases.connection"
    @granted="(granted) => (text = leaseText(granted))"
  />
</template>
