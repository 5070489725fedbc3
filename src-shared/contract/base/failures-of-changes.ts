import * as v from 'valibot';

/** How many keys there are, and the first few of them, escaped as shown. */
const someKeys = v.object({ count: v.number(), keys: v.array(v.string()) });

/** The failures of changes of keys. See `failures.ts`. */
export const changeFailures = {
  /** Keys have changed since the plan, or since the change that is undone. Nothing was written. */
  KEYS_CHANGED: someKeys,
  /** The plan has collisions, and was told to stop at them. Nothing was written. */
  KEYS_COLLIDE: someKeys,
  /** Keys cannot get their lease back, because it has ended. Nothing was written. */
  LEASE_ENDED: someKeys,
  /** Revoking the lease would delete keys outside the connection's namespace. */
  LEASE_OUTSIDE_NAMESPACE: v.object({ lease: v.string(), keys: v.number() }),
  /** Other keys between those of a large transaction kept changing, so its guard never held. Nothing was written. */
  RANGE_BUSY: v.object({}),
  /** The previous values of the change are not kept. */
  CANNOT_UNDO: v.object({}),
  /** The journal no longer has the change, or the plan is closed. */
  CHANGE_GONE: v.object({}),
  /** The change is still being written. */
  CHANGE_RUNNING: v.object({}),
} as const;
