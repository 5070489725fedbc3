import type { Implementer } from '../rpc/implementer';

export function clientsArea(_services: object, _os: Implementer['clients']) {
  return { router: {} };
}
