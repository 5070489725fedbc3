import { bytesEqual } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { MASK } from '@shared/values/secrets';
import { computed, ref, watch } from 'vue';
import { useDecoded } from '../../../values/decoded';
import { maskedText } from '../../../values/masked';
import type { Draft } from './drafts';

/** Hides the secrets in the draft of a copy, as the pane of its `original` does. */
export function useCopyMask(
  connection: ConnectionRef,
  original: () => Pick<KeyValue, 'key' | 'value'> | null,
  draft: () => Draft | null,
) {
  const { now } = useDecoded(connection, original);
  const judged = computed(() => (now.value?.of === original() ? now.value : null));
  const isRevealed = ref(false);
  watch(original, () => (isRevealed.value = false), { flush: 'sync' });
  return {
    isRevealed,
    hasSecrets: computed(() => judged.value?.masked !== undefined),
    /** What the editor shows in place of the draft; null for the draft itself. Empty until the engine has answered. */
    masked: computed(() => {
      const [verdict, edit] = [judged.value, draft()];
      if (!original() || isRevealed.value) return null;
      if (!verdict) return '';
      const masked = maskedText(verdict, edit?.mode ?? 'text');
      return masked && (edit?.bytes && bytesEqual(edit.bytes, verdict.content) ? masked : MASK);
    }),
  };
}
