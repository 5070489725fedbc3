import { readSync } from 'node:fs';
import { revokeLease } from '../../etcd/calls/lease';
import { app } from './app';
import { consumer, instance } from './discovery';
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
  const self = new Self(order, (message) => isStopping || process.send?.(message));
  process.on('message', (message: ToClient) =>
    message.kind === 'counter' ? self.told.emit('counter', message.counter) : self.told.emit(message.kind),
  );
  // Blocks everything, as a long garbage collection does. Unlike SIGSTOP it works on Windows, and ends when the engine is killed.
  self.told.on('pause', () => readSync(0, Buffer.alloc(1)));
  self.told.on('cut-off', () => self.etcd.setEndpoints([]));
  self.told.on('reconnect', () => self.etcd.setEndpoints(order.access.endpoints));
  self.told.on('stop', () => {
    isStopping = true;
    const exit = () => process.exit();
    if (self.lease === null) exit();
    else revokeLease(self.etcd, self.lease, { signal: AbortSignal.timeout(GOODBYE_MS) }).then(exit, exit);
  });
  void roles[order.role](self);
});
