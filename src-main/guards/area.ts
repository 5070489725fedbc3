import { LiveValue } from '../base/live';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';

/** Registers the area of guards. */
export function guardsArea(_services: object, os: Implementer['guards']) {
  const state = new LiveValue({ unlocked: [] });
  const router = {
    watch: os.watch.handler(({ signal }) => serveLive(state, signal)),
    unlock: os.unlock.handler(() => undefined),
    lock: os.lock.handler(() => undefined),
  };
  return { router };
}
