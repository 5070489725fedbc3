import { bytesEqual, fromText, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyPlace } from '@shared/contract/contents';
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue';
import { isSameConnection } from '../../../connection/choice';
import { recogniseStore, storeWarning } from '../../../connection/store-kind';
import { t } from '../../../i18n/text';
import { tooLong } from '../view/paths';

/** Where a copy of `from` goes, as a form has it. It starts at the original. */
export function useTarget(from: KeyPlace) {
  const connection = shallowRef<ConnectionRef>(from.connection);
  const text = ref(toText(from.path));
  const tried = ref(false);
  const read = computed(() => readTarget(from, connection.value, text.value));
  let recognised = Promise.resolve();
  watch(connection, (now) => (recognised = recogniseStore(now)));
  const isChecking = ref(false);
  let isClosed = false;
  onScopeDispose(() => (isClosed = true));

  return {
    connection,
    text,
    /** Whether `confirm` waits for the target, which takes seconds in an outage. */
    isChecking,
    /** Another object after each change of the input; null while that is wrong. */
    place: computed(() => (typeof read.value === 'string' ? null : read.value)),
    /** What is wrong with the input, once the user has tried to submit it. */
    mistake: computed(() => (tried.value && typeof read.value === 'string' ? read.value : null)),
    /** The place to write to. null when the input is wrong, when the dialog was closed meanwhile, or when a warning has appeared that the user has not seen. */
    confirm: async (): Promise<KeyPlace | null> => {
      tried.value = true;
      const place = read.value;
      if (typeof place === 'string') return null;
      const seen = storeWarning(place.connection);
      isChecking.value = true;
      await recognised;
      isChecking.value = false;
      const warning = storeWarning(place.connection);
      return isClosed || (warning !== null && warning !== seen) ? null : place;
    },
  };
}

/** The place, or the sentence that says why there is none. */
function readTarget(from: KeyPlace, connection: ConnectionRef, text: string): KeyPlace | string {
  const parsed = fromText(text);
  if (!parsed.ok) return t('keys.create.escape', { found: parsed.found, position: parsed.at + 1 });
  const path = parsed.bytes;
  if (path.length === 0) return t('keys.create.keyEmpty');
  if (isSameConnection(connection, from.connection) && bytesEqual(path, from.path))
    return t('contents.target.same');
  return tooLong(path)?.title ?? { connection, path };
}
