import { shallowReactive } from 'vue';

/** Tracks running calls by ID, so that the user can cancel them. Several may share an ID. */
export function cancellableCalls() {
  const underWay = shallowReactive(new Map<AbortController, string>());
  const callsOf = (id: string) => [...underWay.keys()].filter((abort) => underWay.get(abort) === id);

  /** Null when the call was cancelled. A write that was already sent may still succeed. */
  async function run<T>(id: string, call: (signal: AbortSignal) => Promise<T>): Promise<T | null> {
    const abort = new AbortController();
    underWay.set(abort, id);
    try {
      return await call(abort.signal);
    } catch (error) {
      if (abort.signal.aborted) return null;
      throw error;
    } finally {
      underWay.delete(abort);
    }
  }

  return {
    run,
    has: (id: string) => callsOf(id).length > 0,
    cancel: (id: string) => callsOf(id).forEach((abort) => abort.abort()),
  };
}
