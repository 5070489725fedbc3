import { readSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { revokeLease } from '../../etcd/calls/lease';
import { type Access, openCredentials } from '../../etcd/links/credentials';
import { app } from './app';
import { consumer, instance } from './discovery';
import { Outbox } from './outbox';
import type { ClientOrder, ToClient } from './protocol';
import { candidate, worker } from './queue';
import { Self } from './self';

// The program of a playground's client. It ends with the engine, however that ends.

const roles = { instance, consumer, app, candidate, worker };
/** A clean stop waits so long for etcd. Milliseconds. */
const GOODBYE_MS = 2000;

process.on('disconnect', () => process.exit());
process.once('message', (order: ClientOrder) => {
  let isStopping = false;
  const outbox = new Outbox((message) => isStopping || process.send?.(message));
  const self = new Self(order, (message) => outbox.post(message));
  let { access } = order;
  let isCutOff = false;
  const connect = (next: Access) => {
    const { endpoints: all, ...identity } = next;
    const endpoints = isCutOff ? [] : all;
    if (isDeepStrictEqual({ ...access, endpoints: all }, next)) self.etcd.setEndpoints(endpoints);
    else self.etcd.reconnect({ endpoints, credentials: openCredentials(identity) });
    access = next;
  };
  const setCutOff = (isSo: boolean) => {
    isCutOff = isSo;
    connect(access);
  };
  process.on('message', (message: ToClient) => {
    if (message.kind === 'access') connect(message.access);
    else if (message.kind === 'counter') self.told.emit('counter', message.counter);
    else self.told.emit(message.kind);
  });
  // Blocks everything, as a long garbage collection does. Unlike SIGSTOP it works on Windows, and ends when the engine is killed.
  self.told.on('pause', () => readSync(0, Buffer.alloc(1)));
  self.told.on('cut-off', () => setCutOff(true));
  self.told.on('reconnect', () => setCutOff(false));
  self.told.on('stop', () => {
    isStopping = true;
    const exit = () => process.exit();
    if (self.lease === null) exit();
    else revokeLease(self.etcd, self.lease, { signal: AbortSignal.timeout(GOODBYE_MS) }).then(exit, exit);
  });
  void roles[order.role](self);
});
