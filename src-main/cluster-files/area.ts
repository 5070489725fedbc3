import type { Implementer } from '../rpc/implementer';

export function clusterFilesArea(_services: object, _os: Implementer['clusterFiles']) {
  return { router: {} };
}
