import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { benchKey } from '../keys';
import { pause } from '../load';
import { print } from '../measure';
import { KEYS, withFilled } from './filled';
import { openKeys } from './opened';
import { CHURN, otherClient } from './other-client';

/**
 * Measures what the index and one tree hold: after the listing, and after 200,000 changes. The floor is the bytes of the
 * keys. The peers' way holds a string for each key, and no tree yet.
 */
export function memory(): Promise<void> {
  return withFilled(KEYS, async (filled) => {
    const of = (keys: number) => ({ unit: 'bytes', floor: keys * benchKey(0).length });
    const other = otherClient(filled);
    const before = await held();
    const opened = filled.parts.add(openKeys(filled.client));
    await opened.holds(KEYS);
    print({ name: `memory.${KEYS}`, value: (await held()) - before, ...of(KEYS) });
    await other('churn', CHURN);
    await opened.holds(KEYS);
    print({ name: `memory.changed.${KEYS}`, value: (await held()) - before, ...of(KEYS) });
    const peers = await other('peers');
    print({ name: `memory.peers.${peers.keys}`, value: peers.bytes, ...of(peers.keys) });
  });
}

/** Bytes of live objects and buffers, after a full collection. */
async function held(): Promise<number> {
  setFlagsFromString('--expose-gc');
  for (let round = 0; round < 5; round++) {
    runInNewContext('gc()');
    // Buffers are freed in a later turn.
    await pause(20);
  }
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}
