import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { BindingsState } from '@shared/contract/schemas';
import { watch } from 'vue';
import { engine } from '../rpc/engine';
import { type LiveState, useLiveOf } from '../rpc/live';

/** Follows which protobuf messages are bound to the keys of a connection, whichever window changes that. */
export function useBindings(of: () => ConnectionRef | null): LiveState<BindingsState> {
  return useLiveOf(of, (connection, signal) => engine.values.schemas.bindings({ connection }, { signal }));
}

/** Calls `listener` when the bindings of a connection change, and its values may decode differently. */
export function onBindingsChange(of: () => ConnectionRef | null, listener: () => void): void {
  watch(useBindings(of).state, (now, before) => {
    if (now && before) listener();
  });
}
