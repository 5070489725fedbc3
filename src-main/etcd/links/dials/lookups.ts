import dns, { type LookupAddress, type LookupAllOptions } from 'node:dns';
import { isIP } from 'node:net';
import { pause } from '../../../base/live';
import { runProgram } from '../../../base/programs/run';
import { asNode } from '../../../base/programs/as-node';

type LookUp = (name: string, options: LookupAllOptions) => Promise<LookupAddress[]>;

/** libuv runs this many lookups at a time, and none can be cancelled. */
const AT_ONCE = 2;
/** A lookup that waits for its turn longer than this is tried in a process of its own. Milliseconds. */
const TURN_MS = 300;
/** How long such a process may run. A resolver asks its second name server after 5 s. Milliseconds. */
const APART_MS = 8000;
const MOST_APART = 8;

/**
 * Keeps names whose lookup hangs, as they do while a VPN is down, from holding up other names. Each name has one lookup at a time,
 * which its callers share. One that is stuck in the queue is also tried `apart`, and the first success counts.
 */
export function withoutQueue(here: LookUp, apart: LookUp = inOwnProcess): LookUp {
  const underWay = new Map<string, Promise<LookupAddress[]>>();
  let runningApart = 0;

  async function overtaking(queued: Promise<LookupAddress[]>, again: () => Promise<LookupAddress[]>) {
    const answer = await Promise.race([queued, pause(TURN_MS).then(() => null)]);
    if (answer || runningApart >= MOST_APART) return queued;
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

const SCRIPT = `require('node:dns/promises')
  .lookup(...JSON.parse(process.argv[1]))
  .then((found) => console.log(JSON.stringify(found)))`;

/** Costs the start of a Node process. Fails as `runProgram` does. */
async function inOwnProcess(name: string, options: LookupAllOptions): Promise<LookupAddress[]> {
  const printed = await runProgram(process.execPath, ['-e', SCRIPT, JSON.stringify([name, options])], {
    environment: asNode(),
    timeoutMs: APART_MS,
    isTied: true,
    signal: new AbortController().signal,
  });
  return JSON.parse(printed) as LookupAddress[];
}

/** Applies `withoutQueue` to gRPC and to all sockets. Both ask for all addresses of a name; other lookups stay as they are. */
export function shareLookups(): void {
  const [promised, withCallback] = [dns.promises.lookup, dns.lookup];
  const lookUp = withoutQueue(promised);
  const isShared = (name: string, options?: { readonly all?: boolean }) =>
    !isIP(name) && options?.all === true;
  Reflect.set(dns.promises, 'lookup', (name: string, options: LookupAllOptions) =>
    (isShared(name, options) ? lookUp : promised)(name, options),
  );
  Reflect.set(
    dns,
    'lookup',
    (name: string, options: LookupAllOptions, done: (...told: unknown[]) => void) => {
      if (!isShared(name, options)) withCallback(name, options, done);
      else lookUp(name, options).then((found) => process.nextTick(done, null, found), done);
    },
  );
}
