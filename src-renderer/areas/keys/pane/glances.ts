import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type KeyGlance, MAX_GLANCES } from '@shared/contract/keys';
import { onScopeDispose, type ShallowRef, shallowRef, watch } from 'vue';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';

interface Glances {
  /**
   * What a list shows of a key beside its name: undefined while it is read, null when the key does not exist. Reactive.
   * Reads what is asked for, together with others, and again after the cluster has changed.
   */
  readonly of: (key: Uint8Array) => KeyGlance | null | undefined;
  /** Why the latest read failed; null when it did not. */
  readonly error: Readonly<ShallowRef<unknown>>;
}

/** While a cluster keeps changing, keys are read again after so long. Milliseconds. */
const AGAIN_MS = 1000;

/** Values, sizes and revisions of the keys that a list shows, kept up to date until the effect scope ends. */
export function useGlances(connection: ConnectionRef): Glances {
  const known = shallowRef<ReadonlyMap<string, KeyGlance | null>>(new Map());
  const error = shallowRef<unknown>(null);
  const abort = new AbortController();
  const wanted = new Map<string, Uint8Array>();
  /** The keys that were read since the cluster changed. */
  let fresh = new Set<string>();
  let isReading = false;

  async function read(): Promise<void> {
    if (isReading) return;
    isReading = true;
    // Those of one drawing come together.
    await Promise.resolve();
    try {
      while (wanted.size > 0 && !abort.signal.aborted) {
        const batch = [...wanted].slice(0, MAX_GLANCES);
        for (const [id] of batch) wanted.delete(id);
        const keys = batch.map(([id, key]) => ({ key, known: known.value.get(id)?.modRevision ?? null }));
        const found = await engine.keys.glance({ connection, keys }, { signal: abort.signal });
        const changed = batch.flatMap(([id], at) => {
          const now = found[at] ?? null;
          return now === 'unchanged' ? [] : [[id, now] as const];
        });
        if (changed.length > 0) known.value = new Map([...known.value, ...changed]);
        error.value = null;
      }
    } catch (failure) {
      wanted.clear();
      if (!abort.signal.aborted) error.value = failure;
    } finally {
      isReading = false;
    }
  }

  const { state } = useLiveOf(
    () => connection,
    (to, signal) => engine.keys.status({ connection: to }, { signal }),
  );
  // Revisions of another history say nothing of what is known.
  watch(
    () => state.value?.relisted?.at,
    () => {
      fresh = new Set();
      known.value = new Map();
    },
  );
  let again: ReturnType<typeof setTimeout> | undefined;
  watch(
    () => state.value?.revision,
    () => {
      again ??= setTimeout(() => {
        again = undefined;
        // Keys that were scrolled out of sight are forgotten. A new map draws the list again, which asks for the rest.
        known.value = new Map([...known.value].filter(([id]) => fresh.has(id)));
        fresh = new Set();
      }, AGAIN_MS);
    },
  );
  onScopeDispose(() => {
    clearTimeout(again);
    abort.abort();
  });

  return {
    of(key) {
      const id = toText(key);
      if (!fresh.has(id)) {
        fresh.add(id);
        wanted.set(id, key);
        void read();
      }
      return known.value.get(id);
    },
    error,
  };
}
