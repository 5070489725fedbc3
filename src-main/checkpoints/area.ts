import type { Implementer } from '../rpc/implementer';
import { Checkpoints, type CheckpointsNeeds } from './checkpoints';

/** Registers the area of checkpoints. */
export function checkpointsArea(needs: CheckpointsNeeds, os: Implementer['checkpoints']) {
  const checkpoints = new Checkpoints(needs);
  const router = {
    list: os.list.handler(({ input }) => checkpoints.list(input.cluster)),
    save: os.save.handler(({ input, signal = new AbortController().signal }) =>
      checkpoints.save(input.cluster, input.name, { existing: input.existing, signal }),
    ),
    reset: os.reset.handler(({ input }) => checkpoints.reset(input.cluster, input.name)),
    remove: os.remove.handler(({ input }) => checkpoints.remove(input.cluster, input.name)),
  };
  return { router };
}
