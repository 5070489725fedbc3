import { once } from 'node:events';
import { pause } from '../../base/live';
import type { Self } from './self';
import { createKey, inSessions, type OwnKey, type Session } from './session';

/*
 * Locks and elections as Go's concurrency package has them: everybody creates the key <prefix><lease in hex>, and the key with the
 * lowest create revision holds.
 */

/** How long a worker keeps the lock, and how long one job of a leader takes. Milliseconds. */
const [WORK_MS, JOB_MS] = [2000, 500];

/** Takes the lock, adds one to the counter, releases the lock, and queues again. */
export function worker(self: Self): Promise<never> {
  return inSessions(self, async (session) => {
    const key = await acquire(self, session, '');
    if (!key) return;
    self.report({ kind: 'locks', client: self.order.name, token: String(key.token) });
    await increment(self, key, WORK_MS);
    // Until etcd answers, its key keeps the others waiting.
    self.believe({ phase: 'releasing' });
    await key.remove();
  });
}

/** Campaigns, and does the leader's job until it resigns or hears that it has lost. */
export function candidate(self: Self): Promise<never> {
  const { name } = self.order;
  let proclamations = 0;
  return inSessions(self, async (session) => {
    self.believe({ says: name });
    const key = await acquire(self, session, name);
    if (!key) return;
    self.report({ kind: 'leads', client: name, token: String(key.token) });
    const resigning = new AbortController();
    self.told.on('resign', () => resigning.abort());
    self.told.on('proclaim', () => {
      const says = `${name} #${++proclamations}`;
      void key.put(says).then((isDone) => isDone && self.believe({ says }));
    });
    while (!key.isLost() && !resigning.signal.aborted) await increment(self, key, JOB_MS);
    self.told.removeAllListeners('resign').removeAllListeners('proclaim');
    if (!resigning.signal.aborted) return;
    self.believe({ phase: 'releasing' });
    await key.remove();
    self.believe({ phase: 'idle', key: null });
    await once(self.told, 'campaign');
  });
}

/** Joins the queue and waits for its turn; null when it lost its place. */
async function acquire(self: Self, session: Session, value: string): Promise<OwnKey | null> {
  self.believe({ phase: 'waiting', key: null });
  const key = await createKey(self, session, session.lease.toString(16), value);
  if (!key) return null;
  const { mirror } = self;
  const isFirst = () =>
    (mirror.revision ?? 0n) >= key.token &&
    [...mirror.keys.values()].every(({ createRevision }) => createRevision >= key.token);
  await self.until(() => key.isLost() || isFirst(), session.lost);
  // The watch may be behind: the lease can have ended while the client waited.
  if (key.isLost() || !(await key.exists())) return null;
  self.believe({ phase: 'holding' });
  return key;
}

/** No check between the read and the write could make this safe: a pause can begin right after the check. */
async function increment(self: Self, { token }: OwnKey, workMs: number): Promise<void> {
  const counter = await self.ask({ kind: 'read', token });
  await pause(workMs);
  await self.ask({ kind: 'write', token, counter: counter + 1 });
}
