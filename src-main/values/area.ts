import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import type { Bindings } from './schemas/bindings';
import { inUtf8 } from './schemas/source-text';
import type { Values } from './values';

interface Needs {
  readonly values: Values;
  readonly bindings: Bindings;
}

/** Registers the area that decodes, checks and encodes values. */
export function valuesArea({ values, bindings }: Needs, os: Implementer['values']) {
  const router = {
    decode: os.decode.handler(({ input, signal }) => values.decode(input, signal)),
    decodeSent: os.decodeSent.handler(({ input, signal }) => values.decodeSent(input.ticket, signal)),
    whole: os.whole.handler(({ input, signal }) => values.whole(input.ticket, signal)),
    obstacle: os.obstacle.handler(({ input, signal }) => values.obstacle(input, signal)),
    encode: os.encode.handler(({ input, signal }) => values.encode(input, signal)),
    check: os.check.handler(({ input, signal }) => values.check(input, signal)),
    schemas: {
      bindings: os.schemas.bindings.handler(({ input, signal }) =>
        serveLive(bindings.of(input.connection), signal),
      ),
      compile: os.schemas.compile.handler(({ input, signal }) =>
        values.compile(input.files.map(inUtf8), signal),
      ),
      add: os.schemas.add.handler(({ input }) => bindings.bind(input)),
      remove: os.schemas.remove.handler(({ input }) => bindings.unbind(input.connection, input)),
    },
  };
  return { router, retain: () => bindings.retain() } satisfies Area<unknown>;
}
