import { get } from 'node:http';
import type { Alarm } from '@shared/contract/members';
import type { Clock } from './pace';

/** etcd logs warnings each time `/health` reports an alarm, so it is polled less often than the status. Milliseconds. */
const [EVERY_MS, DEADLINE_MS] = [5000, 1000];

/**
 * Reads the worst alarm of a member that hides its status, from `/health`, which needs no password. Since etcd 3.5; it does not say
 * which member raised the alarm. Only for plain HTTP. While the member does not answer, what it said last stays.
 */
export function hiddenAlarmAt(url: string, clock: Clock): () => Promise<Alarm['kind'] | undefined> {
  let askedAt = -Infinity;
  let known: Alarm['kind'] | undefined;
  return async () => {
    if (clock() - askedAt < EVERY_MS) return known;
    askedAt = clock();
    const health = `${url}/health?serializable=true`;
    const first = await beginningOf(health);
    // An answer names one alarm, and with two it may be either.
    const isFull = first?.includes('ALARM NOSPACE') === true;
    const rest = isFull ? await beginningOf(`${health}&exclude=NOSPACE`) : first;
    if (rest !== null) known = rest.includes('ALARM CORRUPT') ? 'corrupt' : isFull ? 'nospace' : undefined;
    return known;
  };
}

/** The first piece of an answer; null when none comes. */
function beginningOf(url: string): Promise<string | null> {
  return new Promise((resolve) => {
    const request = get(url, { agent: false, signal: AbortSignal.timeout(DEADLINE_MS) }, (response) =>
      response.once('data', (piece: Buffer) => {
        resolve(piece.toString());
        request.destroy();
      }),
    );
    for (const event of ['error', 'close']) request.on(event, () => resolve(null));
  });
}
