import * as v from 'valibot';
import { connectionRef } from './base/connection-ref';
import { live, procedure } from './base/procedures';
import type { ConnectionAccess } from './connections';
import { ownRights } from './rights';

/** How long an unlock lasts. */
export const UNLOCK_MINUTES = 10;

/** The remote connections that are unlocked, by their IDs. `until` is in milliseconds since 1970, by the engine's clock. */
const guardsState = v.object({ unlocked: v.array(v.object({ id: v.string(), until: v.number() })) });
export type GuardsState = v.InferOutput<typeof guardsState>;

/** What an unlocked connection acts as: one step more open than its access. */
export function unlockedAccess(access: ConnectionAccess): ConnectionAccess {
  return access === 'read-only' ? 'confirm' : 'read-write';
}

const ofConnection = v.object({ connection: connectionRef });

/** The locks of the connections whose access is not "Read and write". An unlock is kept only in the engine's memory. */
export const guards = {
  watch: live(v.object({}), guardsState),
  /** Unlocks a connection for `UNLOCK_MINUTES` from now. Does nothing when it has no lock. NOT_FOUND. */
  unlock: procedure.input(ofConnection).output(v.void()),
  /** Ends an unlock. Work that has begun runs to its end. */
  lock: procedure.input(ofConnection).output(v.void()),
  rights: ownRights,
};
