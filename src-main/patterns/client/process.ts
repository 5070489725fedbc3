import { readSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { ConnectionSpec } from '@shared/contract/connections';
import { launcherBeside } from '../../base/programs/launcher';
import { revokeLease } from '../../etcd/calls/lease';
import { openCredentials } from '../../etcd/client/credentials';
import { launchLookupsWith } from '../../etcd/client/dials/lookups';
import { app } from './app';
import { consumer, instance } from './discovery';
import { Outbox } from './outbox';
import type { ClientOrder, ToClient } from './protocol';
import { candidate, worker } from './queue';
import { ClientContext } from './context';

// The program of a playground's client. It ends with the engine, however that ends.

const roles = { instance, consumer, app, candidate, worker };
/** A clean stop waits this long for etcd. Milliseconds. */
const GOODBYE_MS = 2000;

launchLookupsWith(launcherBeside(__dirname));
process.on('disconnect', () => process.exit());
process.once('message', (order: ClientOrder) => {
  let isStopping = false;
  const outbox = new Outbox((message) => isStopping || process.send?.(message));
  const context = new ClientContext(order, (message) => outbox.post(message));
  let { spec } = order;
  let isCutOff = false;
  const connect = (next: ConnectionSpec) => {
    const { endpoints: all, ...identity } = next;
    const endpoints = isCutOff ? [] : all;
    if (isDeepStrictEqual({ ...spec, endpoints: all }, next)) context.etcd.setEndpoints(endpoints);
    else context.etcd.reconnect({ endpoints, credentials: openCredentials(identity) });
    spec = next;
  };
  const setCutOff = (isSo: boolean) => {
    isCutOff = isSo;
    connect(spec);
  };
  process.on('message', (message: ToClient) => {
    if (message.kind === 'spec') connect(message.spec);
    else if (message.kind === 'counter') context.told.emit('counter', message.counter);
    else context.told.emit(message.kind);
  });
  // Blocks everything, as a long garbage collection does. Unlike SIGSTOP it works on Windows, and ends when the engine is killed.
  context.told.on('pause', () => readSync(0, Buffer.alloc(1)));
  context.told.on('cut-off', () => setCutOff(true));
  context.told.on('reconnect', () => setCutOff(false));
  context.told.on('stop', () => {
    isStopping = true;
    const exit = () => process.exit();
    if (context.lease === null) exit();
    else
      revokeLease(context.etcd, context.lease, { signal: AbortSignal.timeout(GOODBYE_MS) }).then(exit, exit);
  });
  void roles[order.role](context);
});
