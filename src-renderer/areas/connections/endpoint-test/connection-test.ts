import type { FailureValue } from '@shared/contract/base/failures';
import type { ConnectionDraft, ConnectionTest } from '@shared/contract/connections';
import { onScopeDispose, readonly, ref, shallowReadonly, shallowRef, type Ref, type ShallowRef } from 'vue';
import { engine } from '../../../rpc/engine';

export interface RunningTest {
  /** The results so far; null when no test was started. */
  readonly result: Readonly<ShallowRef<ConnectionTest | null>>;
  readonly running: Readonly<Ref<boolean>>;
  /** Why the test itself ended early; null when it did not. */
  readonly error: Readonly<ShallowRef<unknown>>;
  /** Starts a test; cancels a running one. */
  start(id: string | null, draft: ConnectionDraft): Promise<void>;
  /** Ends the running test. Endpoints that have not answered are left out. */
  cancel(): void;
  /** Ends the running test and drops its results. */
  forget(): void;
}

/** A test of the dialog's input, until the effect scope ends. */
export function useConnectionTest(): RunningTest {
  const result = shallowRef<ConnectionTest | null>(null);
  const running = ref(false);
  const error = shallowRef<unknown>(null);
  let abort = new AbortController();

  function cancel(): void {
    abort.abort();
    running.value = false;
    result.value &&= {
      ...result.value,
      reports: result.value.reports.filter(({ outcome }) => outcome.kind !== 'asking'),
    };
  }

  function forget(): void {
    cancel();
    result.value = null;
    error.value = null;
  }

  async function start(id: string | null, draft: ConnectionDraft): Promise<void> {
    forget();
    const { signal } = (abort = new AbortController());
    running.value = true;
    const reports = draft.endpoints.map((endpoint) => ({ endpoint, outcome: { kind: 'asking' } as const }));
    result.value = { hops: [], reports, certificates: [], done: false };
    try {
      for await (const state of await engine.connections.test({ id, draft }, { signal })) {
        if (isAborted(signal)) return;
        result.value = state;
        if (state.done) break;
      }
    } catch (reason) {
      if (isAborted(signal)) return;
      result.value = null;
      error.value = reason;
    }
    if (!isAborted(signal)) cancel();
  }

  onScopeDispose(() => abort.abort());
  return {
    result: shallowReadonly(result),
    running: readonly(running),
    error: shallowReadonly(error),
    start,
    cancel,
    forget,
  };
}

/** Why hops and endpoints have failed, in that order. */
export function failuresIn({ hops, reports }: ConnectionTest): readonly FailureValue[] {
  return [
    ...hops.flatMap(({ failure }) => failure ?? []),
    ...reports.flatMap(({ outcome }) => (outcome.kind === 'failed' ? [outcome.failure] : [])),
  ];
}

/** Read through a function; otherwise the compiler assumes it cannot change during an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
