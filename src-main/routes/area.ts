import type { Implementer } from '../rpc/implementer';

/** Registers the area. */
export function routesArea(_services: object, os: Implementer['routes']) {
  const router = {
    sshHosts: os.sshHosts.handler(() => []),
    trustHostKey: os.trustHostKey.handler(() => undefined),
  };
  return { router };
}
