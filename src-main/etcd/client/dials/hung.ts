import type { ClientHttp2Session } from 'node:http2';
import { pause } from '../../../base/live';
import type { AdaptiveTimeouts } from '../../adaptive-timeouts';

/** A load balancer may send a new connection to the hung member, too. */
const MAX_DIALS = 3;
/** On a link without delay: how long a connection may take to respond, and a dial to succeed. Milliseconds. */
const [LIFE_MS, DIAL_MS] = [150, 400];

/** A connection that has left a call unanswered. */
export interface Suspect {
  readonly isDialling: () => boolean;
  /** Undefined while it is dialled. */
  readonly session: ClientHttp2Session | undefined;
  /** Whether it is still in use, and no data has moved on it since the check began. */
  readonly isSilent: () => boolean;
}

/** What is needed of a gRPC client. It dials when it is waited for; `deadline` is a time by `Date.now()`. */
interface Connection {
  waitForReady(deadline: number, done: (error?: Error) => void): void;
  close(): void;
}

/**
 * Dials a replacement for a connection that hangs; null when the old one responds, or when no new one works. Behind a load
 * balancer, such as etcd's gateway, another connection leads to another member. A member that is only busy still acknowledges
 * HTTP/2 settings, which cost no call and which etcd does not limit as it limits pings. Never fails.
 */
export async function replacementFor<C extends Connection>(
  { isDialling, session, isSilent }: Suspect,
  dial: () => C,
  timeouts: AdaptiveTimeouts,
): Promise<C | null> {
  const open = session?.destroyed === false ? session : null;
  if (open && !open.pendingSettingsAck) open.settings({});
  const hangs = () =>
    isSilent() && (open ? !open.destroyed && (open.pendingSettingsAck || isStarved(open)) : isDialling());
  const hangsOn = () => pause(LIFE_MS + 2 * timeouts.roundTripMs).then(hangs);

  if (!hangs() || !(await hangsOn())) return null;
  for (let dials = 0; dials < MAX_DIALS && hangs(); dials++) {
    const other = dial();
    // A member that wakes up answers both connections at once.
    if ((await connects(other, timeouts.answerMs(DIAL_MS))) && (await hangsOn())) return other;
    other.close();
  }
  return null;
}

/** Whether flow control lets no request through. */
function isStarved({ state, remoteSettings }: ClientHttp2Session): boolean {
  return [
    state.remoteWindowSize,
    remoteSettings.initialWindowSize,
    remoteSettings.maxConcurrentStreams,
  ].includes(0);
}

function connects(connection: Connection, limitMs: number): Promise<boolean> {
  return new Promise((resolve) => connection.waitForReady(Date.now() + limitMs, (error) => resolve(!error)));
}
