/** A call from a window. It may need several calls to etcd. */
export interface WindowCall {
  /** Which part of which window made it. */
  readonly sender: string;
  /** Resolves when it has been answered, or has failed. */
  readonly ended: Promise<unknown>;
}

const calls = new WeakMap<AbortSignal, WindowCall>();

/** Registers a call under its abort signal, which is passed to all the work that the call starts. */
export function noteCall(signal: AbortSignal, call: WindowCall): void {
  calls.set(signal, call);
}

/** The call that one of these signals belongs to; null for the engine's own work, such as a job. */
export function callOf(signals: readonly (AbortSignal | undefined)[]): WindowCall | null {
  return signals.map((signal) => signal && calls.get(signal)).find(Boolean) ?? null;
}
