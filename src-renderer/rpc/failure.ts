import { ORPCError } from '@orpc/client';
import { failureValue, type FailureValue } from '@shared/contract/base/failures';
import * as v from 'valibot';

/** Why the transport to the engine is down: nothing answers, or the address this page was opened with has expired. */
export type TransportTrouble = 'unreachable' | 'unauthorized';

/** The transport to the engine broke before the call ended, so the outcome of the call is unknown. */
export class TransportLost extends Error {
  override readonly name = 'TransportLost';

  constructor(readonly trouble: TransportTrouble = 'unreachable') {
    super('The connection to the engine was lost.');
  }
}

/** The user answered no when asked to confirm a write. Nothing was sent, and there is nothing to report. */
export class WriteDeclined extends ORPCError<'NOT_SENT', { action: string }> {
  constructor(action: string) {
    super('NOT_SENT', { data: { action } });
  }
}

/**
 * Returns the expected failure in a thrown value, or in one that is already data. Returns null for a bug, a
 * lost transport (`TransportLost`) or a cancelled call.
 */
export function failureOf(error: unknown): FailureValue | null {
  const parsed = v.safeParse(failureValue, error instanceof ORPCError ? error.toJSON() : error);
  return parsed.success ? parsed.output : null;
}

/** Whether a write was refused because another cluster answers now. What it was based on must be read again, or each retry fails, too. */
export function isOtherCluster(error: unknown): boolean {
  return failureOf(error)?.code === 'OTHER_CLUSTER';
}
