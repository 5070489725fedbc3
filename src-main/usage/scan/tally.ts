import { MAX_PATH } from '@shared/contract/keys';
import { amountOf, type KeyUsage } from '@shared/contract/usage';
import type { Segments } from '../../base/bytes/segments';
import { amountsOf, noAmounts } from './amounts';
import { addHistory, FolderTotals, pathOf, type UsageNode } from './folder-totals';
import { bytesIn, type Gap, historyOf, type KeyFacts, versionsIn } from './key-history';
import type { ChangesAt } from './recent-changes';
import { Top } from './top';

const LISTED_KEYS = 10;
/** Keys whose earlier sizes are sampled, for each of the two rankings. */
const SAMPLED_KEYS = 25;

interface Ranked {
  readonly usage: KeyUsage;
  readonly gap: Gap | null;
}

interface Totals {
  readonly root: UsageNode;
  readonly largestKeys: KeyUsage[];
  readonly mostVersions: KeyUsage[];
}

/** Adds up the keys of a walk, and keeps those that stand out. */
export class Tally {
  /** The versions and deletions that the database holds. */
  records = 0;
  readonly #folders: FolderTotals;
  readonly #largest = new Top<Ranked>(SAMPLED_KEYS);
  readonly #mostVersions = new Top<Ranked>(LISTED_KEYS);
  readonly #leastKnown = new Top<Ranked>(SAMPLED_KEYS);

  constructor(segments: Segments) {
    this.#folders = new FolderTotals(segments);
  }

  addKey(facts: KeyFacts): void {
    const history = historyOf(facts);
    const { versions, gap } = history;
    this.#folders.addKey(facts.key, history);
    this.records += history.writes + (facts.past[0] ? 1 : 0);
    const version = Number(facts.now?.version ?? 0);
    const bytes = amountOf(history, 'bytes');
    // After a compaction all keys have one version, and etcd's own count decides.
    const changes = versions > 1 || version > 1 ? versions + version / (version + 1) : 0;
    const unseen = gap ? versionsIn(gap) : 0;
    if (
      !this.#largest.admits(bytes) &&
      !this.#mostVersions.admits(changes) &&
      !this.#leastKnown.admits(unseen)
    )
      return;
    const usage = { path: pathOf(facts.key), isFolder: false, ...amountsOf(history), versions, version };
    const ranked = { usage, gap };
    this.#largest.add(bytes, ranked);
    this.#mostVersions.add(changes, ranked);
    this.#leastKnown.add(unseen, ranked);
  }

  addFolder({ key, puts, deletions, bytes }: ChangesAt): void {
    this.#folders.addUnnamed(key, { ...noAmounts(), historyBytes: bytes, writes: puts + deletions });
    this.records += puts + deletions;
  }

  /** `measure` returns a better estimate of the bytes in a key's gap. */
  async finish(measure: (key: Uint8Array, gap: Gap) => Promise<number>): Promise<Totals> {
    const root = this.#folders.finish();
    const sampled = [...new Set([...this.#leastKnown.items, ...this.#largest.items])];
    for (const { usage, gap } of sampled) {
      if (!gap || usage.path.length > MAX_PATH) continue;
      const more = (await measure(usage.path, gap)) - bytesIn(gap);
      usage.historyBytes += more;
      addHistory(root, usage.path, more);
    }
    const bySize = sampled
      .map(({ usage }) => usage)
      .sort((a, b) => amountOf(b, 'bytes') - amountOf(a, 'bytes'));
    const mostVersions = this.#mostVersions.items.map(({ usage }) => usage);
    return { root, largestKeys: bySize.slice(0, LISTED_KEYS), mostVersions };
  }
}
