import { Failure } from '../../../base/failure';
import { orCancelled } from '../../signals';

/** Waits for what a dial needs. Fails with ENDPOINT_UNREACHABLE after `limitMs`, and with CANCELLED. The work itself goes on. */
export function inTime(
  preparing: Promise<void>,
  endpoint: string,
  limitMs: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    const reason = { kind: 'not-within', ms: Math.round(limitMs) } as const;
    timer = setTimeout(() => reject(new Failure('ENDPOINT_UNREACHABLE', { endpoint, reason })), limitMs);
  });
  return orCancelled(Promise.race([preparing, late]), signal, 'connect').finally(() => clearTimeout(timer));
}
