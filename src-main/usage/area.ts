import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import type { Usages } from './usages';

/** Registers the area that measures what fills a cluster. */
export function usageArea({ usage }: { readonly usage: Usages }, os: Implementer['usage']) {
  const router = {
    watch: os.watch.handler(({ input, signal }) => serveLive(usage.state(input.connection), signal)),
    scan: os.scan.handler(({ input }) => ({ job: usage.start(input).id })),
    scanIfSmall: os.scanIfSmall.handler(({ input, signal }) => usage.startIfSmall(input, signal)),
    folder: os.folder.handler(({ input: { connection, path, by } }) => usage.folder(connection, path, by)),
  };
  return { router, retain: (isThere) => usage.retain(isThere) } satisfies Area<unknown>;
}
