import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { StoreKind } from '@shared/contract/contents';
import { shallowReactive } from 'vue';
import { engine } from '../rpc/engine';
import { nameOf } from './choice';

const kinds = shallowReactive(new Map<string, StoreKind>());

/** What a connection's store was last recognised as. Reactive. */
export function storeKindOf(connection: ConnectionRef): StoreKind {
  return kinds.get(nameOf(connection)) ?? 'other';
}

/** Looks at the store again. When the cluster does not answer, what is known stays. */
export async function recogniseStore(connection: ConnectionRef): Promise<void> {
  const kind = await engine.keys.contents.store({ connection }).catch(() => null);
  if (kind) kinds.set(nameOf(connection), kind);
}
