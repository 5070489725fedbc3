const senders = new WeakMap<AbortSignal, string>();

/** Notes which part of which window made a call. The call's signal stands for it, since that goes wherever its work goes. */
export function noteSender(call: AbortSignal, sender: string): void {
  senders.set(call, sender);
}

/** Who made the call that one of these signals belongs to; null for the engine's own work, such as a job. */
export function senderOf(signals: readonly (AbortSignal | undefined)[]): string | null {
  return signals.map((signal) => signal && senders.get(signal)).find(Boolean) ?? null;
}
