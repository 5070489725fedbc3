import type { Implementer } from '../../rpc/implementer';
import { serveLive } from '../../rpc/streams';
import type { Keys } from '../keys';
import { completionsOf } from './complete';

/** The procedures that find keys. */
export function searchRouter(os: Implementer['keys']['search'], keys: Keys) {
  return {
    complete: os.complete.handler(({ input, signal }) => {
      const lent = keys.use(input.connection);
      return serveLive(completionsOf(lent.value.keys, input.typed), signal, lent);
    }),
  };
}
