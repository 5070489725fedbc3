import { toText } from '@shared/bytes';
import type { Accounts } from '@shared/contract/access';
import { type Ref, ref, watch } from 'vue';
import type { RangeForm } from './range-form';

/** A form that starts at a path of the key tree. Permissions name etcd's own keys, so the namespace goes before it once it is known. */
export function useRangeFormAt(
  accounts: () => Accounts | null,
  kind: RangeForm['kind'],
  path: Uint8Array = new Uint8Array(),
): Ref<RangeForm> {
  const form = ref<RangeForm>({ kind, key: toText(path), end: '' });
  watch(
    () => toText(accounts()?.namespace ?? new Uint8Array()),
    (namespace) => {
      if (accounts()) form.value = { kind, key: namespace + toText(path), end: '' };
    },
    { immediate: true },
  );
  return form;
}
