import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { shallowRef, watch } from 'vue';
import { engine } from '../../../rpc/engine';

/** Reads a key at a revision, or as it is now; null when it is absent. */
type ReadKey = (key: Uint8Array, revision: bigint | null) => Promise<KeyValue | null>;

/** What `load` reads for the latest choice, until the effect scope ends. The last result stays while the next one loads. */
export function usePastValues<Choice, Result>(
  connection: ConnectionRef,
  choice: () => Choice | null,
  load: (choice: Choice, read: ReadKey) => Promise<Result>,
) {
  const result = shallowRef<Result | null>(null);
  const error = shallowRef<unknown>(null);
  const isLoading = shallowRef(false);
  watch(
    choice,
    async (chosen, _, onCleanup) => {
      const abort = new AbortController();
      onCleanup(() => abort.abort());
      const read: ReadKey = async (key, revision) => {
        const wanted = { connection, key, revision: revision?.toString() ?? null, unasked: true };
        return (await engine.keys.get(wanted, { signal: abort.signal })).current;
      };
      isLoading.value = true;
      let [loaded, failure]: [Result | null, unknown] = [null, null];
      try {
        if (chosen !== null) loaded = await load(chosen, read);
      } catch (thrown) {
        failure = thrown;
      }
      if (!abort.signal.aborted) [result.value, error.value, isLoading.value] = [loaded, failure, false];
    },
    { immediate: true },
  );
  return { result, error, isLoading };
}
