import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import { isSameConnection } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import { providePlaceParts } from '../../../navigation/place-parts';

export const accountKinds = ['user', 'role'] as const;
export type AccountKind = (typeof accountKinds)[number];

/** Which list the area shows, and whose details. It is part of the window's place. */
export const useAccessChoice = defineStore('access', () => {
  const shown = useConnection();
  const chosen = shallowRef<{ on: ConnectionRef | null; kind: AccountKind; name: string | null }>({
    on: null,
    kind: 'user',
    name: null,
  });
  const kind = computed(() => chosen.value.kind);
  const name = computed(() => (isSameConnection(chosen.value.on, shown.ref) ? chosen.value.name : null));

  /** A null name shows the list alone. */
  function show(of: AccountKind, wanted: string | null, on = shown.ref): void {
    chosen.value = { on, kind: of, name: wanted };
  }

  providePlaceParts('access', {
    now: () => (kind.value === 'user' && name.value === null ? {} : { [kind.value]: name.value ?? '' }),
    steps: accountKinds,
    show(parts, on) {
      const of = 'role' in parts ? 'role' : 'user';
      show(of, parts[of] === '' ? null : (parts[of] ?? null), on);
    },
  });
  return { kind, name, show };
});
