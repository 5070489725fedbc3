import { once } from 'node:events';
import { pause } from '../../base/live';
import type { ClientContext } from './context';
import { createKey, inSessions, type OwnKey, type Session } from './session';

/*
 * Locks and elections as Go's concurrency package has them: everybody creates the key <prefix><lease in hex>, and the key with the
 * lowest create revision holds.
 */

/** How long a worker keeps the lock, and how long one job of a leader takes. Milliseconds. */
const [WORK_MS, JOB_MS] = [2000, 500];

/** Takes the lock, adds one to the counter, releases the lock, and queues again. */
export function worker(context: ClientContext): Promise<never> {
  return inSessions(context, async (session) => {
    const key = await acquire(context, session, '');
    if (!key) return;
    context.report({ kind: 'locks', client: context.order.name, token: String(key.token) });
    await increment(context, key, WORK_MS);
    // Until etcd answers, its key keeps the others waiting.
    context.believe({ phase: 'releasing' });
    await key.remove();
  });
}

/** Campaigns, and does the leader's job until it resigns or hears that it has lost. */
export function candidate(context: ClientContext): Promise<never> {
  const { name } = context.order;
  let proclamations = 0;
  return inSessions(context, async (session) => {
    context.believe({ says: name });
    const key = await acquire(context, session, name);
    if (!key) return;
    context.report({ kind: 'leads', client: name, token: String(key.token) });
    const resigning = new AbortController();
    context.told.on('resign', () => resigning.abort());
    context.told.on('proclaim', () => {
      const says = `${name} #${++proclamations}`;
      void key.put(says).then((isDone) => isDone && context.believe({ says }));
    });
    while (!key.isLost() && !resigning.signal.aborted) await increment(context, key, JOB_MS);
    context.told.removeAllListeners('resign').removeAllListeners('proclaim');
    if (!resigning.signal.aborted) return;
    context.believe({ phase: 'releasing' });
    await key.remove();
    context.believe({ phase: 'idle', key: null });
    await once(context.told, 'campaign');
  });
}

/** Joins the queue and waits for its turn; null when it lost its place. */
async function acquire(context: ClientContext, session: Session, value: string): Promise<OwnKey | null> {
  context.believe({ phase: 'waiting', key: null });
  const key = await createKey(context, session, session.lease.toString(16), value);
  if (!key) return null;
  const { mirror } = context;
  const isFirst = () =>
    (mirror.revision ?? 0n) >= key.token &&
    [...mirror.keys.values()].every(({ createRevision }) => createRevision >= key.token);
  await context.until(() => key.isLost() || isFirst(), session.lost);
  // The watch may be behind: the lease can have ended while the client waited.
  if (key.isLost() || !(await key.exists())) return null;
  context.believe({ phase: 'holding' });
  return key;
}

/** No check between the read and the write could make this safe: a pause can begin right after the check. */
async function increment(context: ClientContext, { token }: OwnKey, workMs: number): Promise<void> {
  const counter = await context.ask({ kind: 'read', token });
  await pause(workMs);
  await context.ask({ kind: 'write', token, counter: counter + 1 });
}
