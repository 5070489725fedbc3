import * as v from 'valibot';
import { connectionRef } from './base/connection-ref';
import { keyRange } from './base/key-range';
import { live } from './base/procedures';

/** What etcd lets the user of a connection do. */
const rights = v.variant('kind', [
  v.object({ kind: v.literal('unknown') }),
  /** Authentication is off, or the user has the role root. */
  v.object({ kind: v.literal('all') }),
  v.object({
    kind: v.literal('limited'),
    user: v.string(),
    /** The ranges that the user may write, in order, none touching another; null when they are not known. */
    write: v.nullable(v.array(keyRange)),
  }),
]);
export type Rights = v.InferOutput<typeof rights>;

/** The rights of a connection's own user. Follows changes of roles within about 4 s. NOT_FOUND. */
export const ownRights = live(v.object({ connection: connectionRef }), rights);
