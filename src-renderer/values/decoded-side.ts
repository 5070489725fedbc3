import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, shallowRef } from 'vue';
import { AUTOMATIC, type Route, useDecoded } from './decoded';

/** A value, and the key that decides its format and what is secret in it. */
export interface Side {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** Its masked text, if it is secret for a reason that its key does not show. */
  readonly masked?: string | undefined;
}

/** Decodes one side of a diff. `now` is null until the side that `source` gives now is decoded. */
export function useDecodedSide(connection: ConnectionRef, source: () => Side | null) {
  const pair = computed(source);
  /** "Show anyway" applies only to the value that it was clicked for. */
  const asked = shallowRef<{ readonly of: Side | null; readonly route: Route } | null>(null);
  const route = () => (asked.value?.of === pair.value ? asked.value.route : AUTOMATIC);
  const decoded = useDecoded(connection, () => pair.value, route);
  const now = computed(() => {
    const side = decoded.now.value;
    if (!side || side.of !== pair.value) return null;
    const { masked } = side.of;
    return masked === undefined ? side : { ...side, masked: side.masked ?? masked };
  });

  function showAnyway(): void {
    if (now.value?.stopped?.why === 'unasked')
      asked.value = { of: pair.value, route: { ...AUTOMATIC, anySize: true } };
  }
  return { now, showAnyway, isFetching: decoded.isFetching };
}
