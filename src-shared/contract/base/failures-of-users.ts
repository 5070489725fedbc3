import * as v from 'valibot';

const named = v.object({ name: v.string() });

/** The failures of users and roles. See `failures.ts`. */
export const userFailures = {
  USER_EXISTS: named,
  ROLE_EXISTS: named,
  /** The connection's own user cannot be deleted. */
  OWN_USER: named,
  /** The connection's own user would lose the role root. */
  OWN_ROOT_ROLE: named,
  /** etcd accepts a new password for a user who was made without one, and then ignores it. */
  USER_WITHOUT_PASSWORD: named,
  /** A step failed, and these users or roles, which earlier steps made, could not be removed. */
  ACCESS_LEFT_OVER: v.object({ names: v.array(v.string()) }),
  /** That user could not manage the cluster with authentication on, so it is off again. */
  AUTH_TURNED_BACK: named,
  /** Authentication may still be on after a failure. The connection now signs in as that user, who has the role root. */
  AUTH_LEFT_ON: named,
  /** More users, or more roles, than are read. */
  TOO_MANY_ACCOUNTS: v.object({ limit: v.number() }),
} as const;
