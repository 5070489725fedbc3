import * as v from 'valibot';
import { procedure } from './base/procedures';
import { at } from './nodes';

/** A reset saves the state that it replaces under this name. */
export const BEFORE_RESET = 'before-reset';

/** It names a file on any system: up to 60 letters, digits, spaces, dots, hyphens and underscores. */
export const checkpointName = v.pipe(
  v.string(),
  v.trim(),
  v.normalize(),
  v.maxLength(60),
  v.regex(/^[\p{L}\p{N}][\p{L}\p{M}\p{N} ._-]*$/u),
);

const checkpoint = v.object({ name: v.string(), savedAt: at, bytes: v.number() });
export type Checkpoint = v.InferOutput<typeof checkpoint>;

const reset = v.object({
  /** Whether the replaced state is now `BEFORE_RESET`. If the cluster could not save it, its data folders are kept instead. */
  canUndo: v.boolean(),
  /** Whether the revision was raised. The first patches of etcd 3.4 and 3.5 cannot do that. */
  isRaised: v.boolean(),
});
export type Reset = v.InferOutput<typeof reset>;

/** Names are unique in a cluster whatever their case. */
const named = v.object({ cluster: v.string(), name: checkpointName });

/** Named snapshots of a local cluster. They are in its folder, and are deleted with it. */
export const checkpoints = {
  /** The newest first. */
  list: procedure.input(v.object({ cluster: v.string() })).output(v.array(checkpoint)),
  /** Saves the keys, leases, users and roles. Needs a running node. CHECKPOINT_EXISTS, and the failures of a backup. */
  save: procedure
    .input(v.object({ ...named.entries, existing: v.picklist(['keep', 'replace']) }))
    .output(checkpoint),
  /** Restores a checkpoint, and starts the cluster if it was stopped. CHECKPOINT_NOT_FOUND, and as `local.restore`. */
  reset: procedure.input(named).output(reset),
  /** CHECKPOINT_NOT_FOUND. */
  remove: procedure.input(named).output(v.void()),
};
