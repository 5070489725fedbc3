import * as v from 'valibot';
import { int64 } from './numbers';

/** Pins a connection to a revision. Its keys are then as they were at that revision, and it refuses writes with READ_ONLY. */
const at = v.optional(int64);

/** The target of a connection: a local cluster, or a remote one (see `connections.ts`). */
export const connectionRef = v.variant('kind', [
  v.object({ kind: v.literal('local'), cluster: v.string(), at }),
  v.object({ kind: v.literal('remote'), id: v.string(), at }),
]);
export type ConnectionRef = v.InferOutput<typeof connectionRef>;

/** The same connection, not pinned to a revision. */
export function presentOf(ref: ConnectionRef): ConnectionRef {
  if (ref.at === undefined) return ref;
  return ref.kind === 'local' ? { kind: ref.kind, cluster: ref.cluster } : { kind: ref.kind, id: ref.id };
}
