import { Failure } from '../base/failure';
import type { Implementer } from '../rpc/implementer';

/** Registers the area of snapshot files. */
export function snapshotsArea(_services: object, os: Implementer['snapshots']) {
  const router = {
    open: os.open.handler(({ input }) => {
      throw new Failure('SNAPSHOT_UNUSABLE', { path: input.path, reason: null });
    }),
    close: os.close.handler(() => undefined),
  };
  return { router };
}
