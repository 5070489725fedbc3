import type { Disposable } from '../../base/lifecycle';
import type { BrokenWatch } from './broken-watch';
import type { History } from './history';

/** The next failure of a drill may interrupt a lookup. */
const MAX_ATTEMPTS = 3;

/** Asks etcd's history what broken watches have missed, one question at a time. */
export class GapLookups implements Disposable {
  readonly #history: History;
  readonly #abort = new AbortController();
  #isAsking = false;
  #failures = 0;

  constructor(history: History) {
    this.#history = history;
  }

  ask(watches: readonly BrokenWatch[]): void {
    if (this.#isAsking || this.#abort.signal.aborted) return;
    const asked = watches.flatMap((watch) => (watch.gap ? [{ watch, gap: watch.gap }] : []));
    if (asked.length === 0) return;
    this.#isAsking = true;
    const gaps = asked.map(({ gap }) => gap);
    void this.#history(gaps, this.#abort.signal)
      .catch(() => (++this.#failures < MAX_ATTEMPTS ? null : []))
      .then((contents) => {
        this.#isAsking = false;
        if (!contents) return;
        this.#failures = 0;
        asked.forEach(({ watch }, index) => watch.fill(contents[index] ?? { changes: [], isPartial: true }));
      });
  }

  dispose(): void {
    this.#abort.abort();
  }
}
