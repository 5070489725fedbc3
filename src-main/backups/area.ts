import { LiveValue } from '../base/live';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';

/** Registers the area. List here the services that it needs. */
export function backupsArea(_services: object, os: Implementer['backups']) {
  const state = new LiveValue({ since: new Date().toISOString() });
  const router = { watch: os.watch.handler(({ signal }) => serveLive(state, signal)) };
  return { router };
}
