import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { StoreKind } from '@shared/contract/contents';
import { shallowReactive } from 'vue';
import { engine } from '../rpc/engine';
import { nameOf } from './choice';

/** null for a store that was asked, and has never answered. */
const kinds = shallowReactive(new Map<string, StoreKind | null>());

/** What a connection's store was last recognised as. Reactive. */
export function storeKindOf(connection: ConnectionRef): StoreKind {
  return kinds.get(nameOf(connection)) ?? 'other';
}

/** What a dialog warns of before it writes to a store; null for nothing. Reactive. */
export function storeWarning(connection: ConnectionRef): 'kubernetes' | 'unchecked' | null {
  const kind = kinds.get(nameOf(connection));
  // A local cluster is the user's own, and is often without a leader on purpose.
  if (kind === null && connection.kind === 'remote') return 'unchecked';
  return kind === 'kubernetes' ? kind : null;
}

export function isRecognised(connection: ConnectionRef): boolean {
  return Boolean(kinds.get(nameOf(connection)));
}

/** Looks at the store again. When the cluster does not answer, what is known stays. */
export async function recogniseStore(connection: ConnectionRef): Promise<void> {
  const kind = await engine.keys.contents.store({ connection }).catch(() => null);
  if (kind || !isRecognised(connection)) kinds.set(nameOf(connection), kind);
}
