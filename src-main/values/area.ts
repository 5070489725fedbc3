import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import type { Values } from './values';

/** Registers the area that decodes, checks and encodes values. */
export function valuesArea({ values }: { readonly values: Values }, os: Implementer['values']) {
  const router = {
    decode: os.decode.handler(({ input, signal }) => values.decode(input, signal)),
    obstacle: os.obstacle.handler(({ input, signal }) => values.obstacle(input, signal)),
    encode: os.encode.handler(({ input, signal }) => values.encode(input, signal)),
    check: os.check.handler(({ input, signal }) => values.check(input, signal)),
  };
  return { router } satisfies Area<unknown>;
}
