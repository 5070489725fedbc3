import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, shallowRef } from 'vue';
import { AUTOMATIC, type Route, useDecoded } from './decoded';

/** A value, and the key that decides its format and what is secret in it. */
export interface Side {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** Decodes one side of a diff. `now` is null until the side that `source` gives now is decoded. */
export function useDecodedSide(connection: ConnectionRef, source: () => Side | null) {
  const pair = computed(source);
  /** "Show anyway" applies only to the value that it was clicked for. */
  const asked = shallowRef<{ readonly of: Side | null; readonly route: Route } | null>(null);
  const route = () => (asked.value?.of === pair.value ? asked.value.route : AUTOMATIC);
  const decoded = useDecoded(connection, () => pair.value, route);
  const now = computed(() => (decoded.now.value?.of === pair.value ? decoded.now.value : null));

  function showAnyway(): void {
    if (now.value?.stopped?.why === 'unasked')
      asked.value = { of: pair.value, route: { ...AUTOMATIC, anySize: true } };
  }
  return { now, showAnyway, isFetching: decoded.isFetching };
}
