import * as v from 'valibot';
import type { WebSocket } from 'ws';
import { digitStringsIn } from '@shared/values/json';
import { audienceTurn } from '../rpc/audience-turn';
import type { Gate } from './unanswered';

/** The RPC library's type of a message that ends a call. */
const ABORT = 4;

/** The library's tag for a regular expression. One of 4 kB can take seconds to compile. */
const REGEXP = 5;

/** How many messages of one socket may wait for their turn. A window has up to 20 calls, and can abort each. */
const MOST_WAITING = 64;

/** Our window's calls carry only a few IDs. The library's `JSON.parse` can take seconds for hundreds of chosen ones. */
const MOST_DIGIT_STRINGS = 8;

const input = v.looseObject({
  meta: v.optional(v.array(v.looseTuple([v.pipe(v.number(), v.notValue(REGEXP))]))),
});
const call = v.strictObject({
  u: v.pipe(v.string(), v.startsWith('/')),
  h: v.optional(v.strictObject({ sender: v.string() })),
  b: v.optional(input),
});
const message = v.pipe(
  v.string(),
  v.check((text) => digitStringsIn(text) <= MOST_DIGIT_STRINGS),
  v.parseJson(),
  v.union([
    v.strictObject({ i: v.string(), p: call }),
    v.strictObject({ i: v.string(), t: v.literal(ABORT) }),
  ]),
);

/**
 * Makes the check for one socket: whether a message is one that our window sends. The RPC library takes more: it keeps events
 * for a call without a limit, although no procedure reads them, and prints what it cannot read on the terminal, control
 * characters included. It also forgets a call, and never ends it, when an aborted call with the same ID finishes late.
 */
function callsAndAborts(): (data: unknown) => boolean {
  let lastId = -1;
  return (data) => {
    const { success, output } = v.safeParse(message, data);
    if (!success || 't' in output) return success;
    // The library numbers the calls of a window in base 36.
    const id = Number.parseInt(output.i, 36);
    const isNew = id > lastId;
    if (isNew) lastId = id;
    return isNew;
  };
}

/**
 * Each message of the audience waits for `audienceTurn` before it is parsed, because a call that is refused costs time, too.
 * The socket ends when a message is not allowed, or when too many wait.
 */
export function audienceGate(socket: WebSocket): Gate {
  const isAllowed = callsAndAborts();
  const closed = new AbortController();
  socket.once('close', () => closed.abort());
  let waiting = 0;
  let last = Promise.resolve();
  return (data, serve) => {
    if (++waiting > MOST_WAITING) socket.terminate();
    if (socket.readyState !== socket.OPEN) return;
    last = last.then(async () => {
      await audienceTurn(closed.signal);
      waiting--;
      if (socket.readyState !== socket.OPEN) return;
      if (isAllowed(data)) serve();
      else socket.terminate();
    });
  };
}
