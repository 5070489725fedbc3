import * as v from 'valibot';

/** The RPC library's type of a message that ends a call. */
const ABORT = 4;

const call = v.strictObject({ u: v.pipe(v.string(), v.startsWith('/')), b: v.optional(v.unknown()) });
const message = v.pipe(
  v.string(),
  v.parseJson(),
  v.union([
    v.strictObject({ i: v.string(), p: call }),
    v.strictObject({ i: v.string(), t: v.literal(ABORT) }),
  ]),
);

/**
 * Whether a message is one that our window sends. The RPC library takes more: it keeps events for a call without a limit,
 * although no procedure reads them, and prints what it cannot read on the terminal, control characters included.
 */
export function isCallOrAbort(data: unknown): boolean {
  return v.is(message, data);
}
