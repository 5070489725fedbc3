import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { int64 } from '@shared/contract/base/numbers';
import { defineStore } from 'pinia';
import * as v from 'valibot';
import { computed, shallowReactive } from 'vue';
import { nameOf } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';

/** "View at revision": which connections the Keys area shows as they were. */
export const usePast = defineStore('keys.past', () => {
  const current = useConnection();
  const revisions = shallowReactive(new Map<string, string>());
  /** The revision that is shown; null for the present. */
  const revision = computed(() => (current.ref && revisions.get(nameOf(current.ref))) ?? null);
  /** The window's connection, pinned to that revision. */
  const connection = computed(() =>
    current.ref && revision.value !== null ? { ...current.ref, at: revision.value } : current.ref,
  );

  /** Shows a connection at a revision. Anything that is no revision shows the present. */
  function show(on: ConnectionRef, at: string | null | undefined): void {
    if (v.is(int64, at) && BigInt(at) > 0n) revisions.set(nameOf(on), at);
    else revisions.delete(nameOf(on));
  }
  return { revision, connection, show };
});
