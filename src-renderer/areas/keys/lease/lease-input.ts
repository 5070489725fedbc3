import { MAX_TTL } from '@shared/contract/leases';
import { computed, ref, watch } from 'vue';
import { t } from '../../../i18n/text';
import { isWhole, type TypedNumber } from '../../../ui/form/typed-number';
import { formatNumber } from '../../../words/format';
import { readLease } from '../drafts/create-form';

/** A lease as a form asks for it: the ID of one that exists, none, or the TTL of a new one. */
export function useLeaseInput(first = '') {
  const text = ref(first);
  /** Seconds. It wins over the ID, until the user changes that. */
  const ttl = ref<TypedNumber>(null);
  watch(text, () => (ttl.value = null));
  const ttlError = computed(() => {
    if (ttl.value === null) return null;
    if (!isWhole(ttl.value, 1)) return t('leases.grant.wrong.whole');
    return ttl.value > MAX_TTL ? t('leases.grant.wrong.too-large', { max: formatNumber(MAX_TTL) }) : null;
  });
  return { text, ttl, ttlError, lease: computed(() => readLease(text.value)) };
}
