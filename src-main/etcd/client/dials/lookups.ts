import type { LookupAddress, LookupAllOptions } from 'node:dns';
import dns from 'node:dns/promises';
import type { LookupFunction } from 'node:net';
import { pause } from '../../../base/live';
import type { Launcher } from '../../../base/programs/launcher';

type LookUp = (name: string, options: LookupAllOptions) => Promise<LookupAddress[]>;

/** libuv runs this many lookups at a time, and none can be cancelled. */
const AT_ONCE = 2;
/** A lookup that waits for its turn longer than this is tried in a process of its own. Milliseconds. */
const TURN_MS = 300;
/** How long such a process may run. A resolver asks its second name server after 5 s. Milliseconds. */
const APART_MS = 8000;
const MAX_APART = 8;

/**
 * Keeps names whose lookup hangs, as they do while a VPN is down, from holding up other names. Each name has one lookup at a time,
 * which its callers share. One that is stuck in the queue is also tried `apart`, and the first success counts.
 */
export function withoutQueue(here: LookUp, apart: LookUp = inOwnProcess): LookUp {
  const underWay = new Map<string, Promise<LookupAddress[]>>();
  let runningApart = 0;

  async function overtaking(queued: Promise<LookupAddress[]>, again: () => Promise<LookupAddress[]>) {
    const answer = await Promise.race([queued, pause(TURN_MS).then(() => null)]);
    if (answer || runningApart >= MAX_APART) return queued;
    runningApart++;
    const tried = again().finally(() => runningApart--);
    return Promise.race([queued, tried.catch(() => queued)]);
  }

  return (name, options) => {
    const id = JSON.stringify([name, options]);
    const known = underWay.get(id);
    if (known) return known;
    const own = here(name, options).finally(() => underWay.delete(id));
    const answer = underWay.size < AT_ONCE ? own : overtaking(own, () => apart(name, options));
    underWay.set(id, answer);
    return answer;
  };
}

let launcher: Launcher | null = null;

/** Says who starts the processes for stuck lookups. It is set once for a thread, because all its clients share one queue. */
export function launchLookupsWith(given: Launcher): void {
  launcher = given;
}

/** Costs the start of a Node process. Fails as `Launcher.run` does, and without a launcher. */
async function inOwnProcess(name: string, options: LookupAllOptions): Promise<LookupAddress[]> {
  if (!launcher) throw new Error('no launcher for lookups');
  const input = Buffer.from(JSON.stringify([name, options]));
  return JSON.parse(await launcher.run('lookup', { input, timeoutMs: APART_MS })) as LookupAddress[];
}

/** All addresses of a host name. Lookups of other names that hang do not hold it up. Fails as `dns.lookup` does. */
export const addressesOf = withoutQueue((name, options) => dns.lookup(name, options));

/** `addressesOf` as the `lookup` option of a socket or an HTTP request. */
export const lookup: LookupFunction = (name, options, done) => {
  const tell = (found: LookupAddress[]) => {
    const [first] = found;
    if (options.all || !first) done(null, found);
    else done(null, first.address, first.family);
  };
  addressesOf(name, { ...options, all: true }).then(
    (found) => process.nextTick(tell, found),
    (error: unknown) => process.nextTick(done, error),
  );
};
