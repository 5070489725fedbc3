import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { live } from './base/procedures';

const ofConnection = { connection: connectionRef };

const completions = v.object({
  /** In etcd's order. `keys` counts the keys of a folder, and is null for a key. */
  paths: v.array(v.object({ path: bytes, keys: v.nullable(v.number()) })),
  more: v.boolean(),
});
export type Completions = v.InferOutput<typeof completions>;

/** Ways to find keys. All of them use the connection's list of keys, and so see only what the user may read. */
export const search = {
  /** The first folders and keys that continue what was typed. */
  complete: live(v.object({ ...ofConnection, typed: bytes }), completions),
};
