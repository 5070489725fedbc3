import type { Implementer } from '../rpc/implementer';

export function snippetsArea(_services: object, _os: Implementer['snippets']) {
  return { router: {} };
}
