import { get } from 'node:http';
import type { Alarm } from '@shared/contract/members';
import { alarms } from '../etcd/calls/maintenance';
import { asFailure } from '../etcd/failures';
import type { EtcdChannel } from '../etcd/client/channel';
import type { Clock } from './polling';

/** etcd logs warnings each time `/health` reports an alarm, so it is polled less often than the status. Milliseconds. */
const [EVERY_MS, DEADLINE_MS] = [5000, 1000];
/** Each list of alarms costs the cluster a Raft entry. Milliseconds. */
const LIST_EVERY_MS = 30_000;

/**
 * Reads the worst alarm of a member that hides its status, from `/health`, which needs no password. Since etcd 3.5; it does not say
 * which member raised the alarm. With TLS it knows none. While the member does not answer, what it said last stays.
 */
export function hiddenAlarmAt(url: string, clock: Clock): () => Promise<Alarm['kind'] | undefined> {
  let askedAt = -Infinity;
  let known: Alarm['kind'] | undefined;
  return async () => {
    if (!url.startsWith('http:') || clock() - askedAt < EVERY_MS) return known;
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

/**
 * The same for a user who may not see the status, but may list the alarms. That needs a quorum, so the function does not wait: it
 * returns what the last list said.
 */
export function listedAlarm(clock: Clock): (channel: EtcdChannel) => Alarm['kind'] | undefined {
  let askedAt = -Infinity;
  let known: Alarm['kind'] | undefined;
  return (channel) => {
    if (clock() - askedAt < LIST_EVERY_MS) return known;
    askedAt = clock();
    void alarms(channel, { needsLeader: true, deadlineMs: channel.timeouts.measuringMs }).then((raised) => {
      known = (raised.find(({ kind }) => kind === 'corrupt') ?? raised[0])?.kind;
    }, asFailure);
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
