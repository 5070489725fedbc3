import { monitorEventLoopDelay } from 'node:perf_hooks';
import { silentLog } from '../../../src-main/base/log';
import { deleteRange } from '../../../src-main/etcd/calls/kv';
import { LoggedWatch } from '../../../src-main/watch/logged-watch';
import { sessionSource } from '../../../src-main/watch/session-feed';
import { firstEtcd } from '../../support/etcd/etcd';
import { pause } from '../load';
import { print, until } from '../measure';
import { withFilled } from '../scale/filled';
import { openKeys, text, WITHIN_MS } from '../scale/opened';

const KEYS = 300_000;
const IDLE_MS = 3000;
const ALL = { key: text('\0'), rangeEnd: text('\0') };

/**
 * Deletes 300,000 keys in one revision, and measures the longest turn of the event loop until a key tree and a watch log have
 * taken it in. The floor is the longest turn while both are idle.
 */
export function watchRevision(): Promise<void> {
  return withFilled(KEYS, async ({ client, parts }) => {
    const keys = parts.add(openKeys(client));
    await keys.holds(KEYS);
    const source = sessionSource(client, silentLog);
    const from = await source.beginning(ALL, null);
    // etcd 3.4 takes 47 s to send 30,000 events with their previous values, and the time grows with the square of their number.
    const watch = firstEtcd().version.startsWith('3.4.')
      ? null
      : parts.add(
          new LoggedWatch({
            id: 'w',
            range: { kind: 'all' },
            from,
            open: source.open,
            changed: () => undefined,
          }),
        );
    await watch?.taken;
    const floor = await longestTurn(() => pause(IDLE_MS));
    const value = await longestTurn(async () => {
      // On a busy machine etcd reports a timeout, and still deletes the keys.
      await deleteRange(client, ALL, { deadlineMs: WITHIN_MS }).catch(() => undefined);
      await keys.holds(0);
      if (watch) await until(() => watch.log.received === KEYS || null, WITHIN_MS);
    });
    print({ name: `watch.revision.turn.${KEYS}`, value, unit: 'ms', floor });
  });
}

/** Milliseconds. */
async function longestTurn(work: () => Promise<unknown>): Promise<number> {
  const delays = monitorEventLoopDelay({ resolution: 1 });
  delays.enable();
  await work();
  // A turn is recorded when the next one starts.
  await pause(10);
  delays.disable();
  return delays.max / 1e6;
}
