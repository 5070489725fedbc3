import type { Implementer } from '../rpc/implementer';

export function checkpointsArea(_services: object, _os: Implementer['checkpoints']) {
  return { router: {} };
}
