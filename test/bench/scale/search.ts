import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { SearchQuery } from '@shared/contract/search';
import { asBuffer } from '../../../src-main/base/bytes/buffer';
import { fuzzyKeys } from '../../../src-main/keys/search/fuzzy';
import { openSearches, outcomeOf } from '../../support/keys/searches';
import { median, print, until } from '../measure';
import { KEYS, withFilled } from './filled';
import { SCREEN, text, WITHIN_MS } from './opened';

const ROUNDS = 3;
/** Only the very last key has this number. */
const LAST = String(KEYS - 1).padStart(10, '0');

const queries: Readonly<Record<string, Partial<SearchQuery>>> = {
  common: { text: '9999' },
  last: { text: LAST },
  'last.caseless': { text: `Instances/${LAST}` },
  'last.exact': { text: `instances/${LAST}`, matchCase: true },
  absent: { text: 'secret' },
  'absent.short': { text: 'se0' },
  glob: { text: `/registry/*/${LAST}`, mode: 'glob' },
};
/** These take seconds, and run once. */
const slowQueries: typeof queries = {
  regex: { text: `s/0*${KEYS - 1}$`, mode: 'regex' },
  catastrophic: { text: '(.+)+!', mode: 'regex' },
  'values.tenth': { text: 'secret', target: 'values', scope: '/registry/services/00' },
};

/**
 * Times searches in the engine, from their start to a screen of hits, or to their end when they have fewer. The floor is
 * one pass over the bytes of all keys, for a byte that none has.
 */
export function search(): Promise<void> {
  return withFilled(KEYS, async ({ client, parts }) => {
    const { keyspace, start } = openSearches(client, parts);
    await until(() => keyspace.status.value.phase.kind === 'live' || null, WITHIN_MS);
    const { index } = keyspace.keys;
    const floor = await timed(() => index.chunks.some(({ bytes }) => asBuffer(bytes).includes(0xff)));
    const report = (name: string, value: number) =>
      print({ name: `search.${name}.${KEYS}`, value, unit: 'ms', floor });
    const lag = monitorEventLoopDelay({ resolution: 1 });
    lag.enable();
    for (const [name, query] of Object.entries({ ...queries, ...slowQueries })) {
      const times: number[] = [];
      while (times.length < (name in queries ? ROUNDS : 1)) {
        const startedAt = performance.now();
        const running = start(query);
        await outcomeOf(running, SCREEN);
        times.push(performance.now() - startedAt);
        const { phase, hits } = await outcomeOf(running);
        const isRight =
          phase === (name === 'catastrophic' ? 'failed' : 'done') &&
          (hits === 1 || !query.text?.includes(LAST));
        if (!isRight) throw new Error(`${name}: ${phase} with ${hits} hits`);
      }
      report(name, median(times));
    }
    report('fuzzy', await timed(() => fuzzyKeys(index, text('svc999inst99'))));
    lag.disable();
    print({ name: `search.lag.p99.${KEYS}`, value: lag.percentile(99) / 1e6, unit: 'ms' });
    print({ name: `search.lag.max.${KEYS}`, value: lag.max / 1e6, unit: 'ms' });
  });
}

async function timed(work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}
