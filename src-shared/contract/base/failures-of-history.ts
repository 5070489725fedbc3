import * as v from 'valibot';

/** The failures of history. See `failures.ts`. */
export const historyFailures = {
  /** A transaction changed more keys than can be listed. `revision` is the one before it. */
  TRANSACTION_TOO_LARGE: v.object({ limit: v.number(), revision: v.string() }),
} as const;
