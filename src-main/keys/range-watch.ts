import type { FailureValue } from '@shared/contract/base/failures';
import type { KeyRange } from '@shared/contract/keys';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { DisposableStore } from '../base/lifecycle';
import type { KeyEvent, KeyListener, KeyspaceSource, Missed } from './source/source';

export interface FollowerOptions {
  readonly event: (event: KeyEvent) => void;
  /** Ends a batch of events; the last of them is at `revision`. `isWhole`: no range is in the middle of a revision. */
  readonly batch: (revision: bigint, isWhole: boolean) => void;
  /** Whether all ranges are served now, and if not, why. `behind`: see `KeyListener.following`. */
  readonly served: (isServed: boolean, failure: FailureValue | null, behind: bigint | null) => void;
}

/** Watches several ranges from a revision on. It ends when `missed` settles. */
export class RangeWatch implements Disposable {
  /** Resolves when events cannot be known any more. Rejects with etcd's refusal, and when an event cannot be taken. */
  readonly missed: Promise<Missed>;
  readonly #options: FollowerOptions;
  readonly #store = new DisposableStore();
  readonly #lost = new Set<KeyRange>();
  readonly #midRevision = new Set<KeyRange>();
  readonly #behind = new Map<KeyRange, bigint>();
  #fail: (error: unknown) => void = () => undefined;
  #hasFailed = false;

  constructor(source: KeyspaceSource, ranges: readonly KeyRange[], from: bigint, options: FollowerOptions) {
    this.#options = options;
    this.missed = new Promise((resolve, reject) => {
      this.#fail = reject;
      for (const range of ranges) {
        this.#store.add(
          source.watch(range, from, {
            ...this.#listener(range),
            missed: (why) => resolve(why),
            failed: (failure) => reject(new Failure(failure.code, failure.data)),
          }),
        );
      }
    });
  }

  dispose(): Promise<void> {
    return this.#store.dispose();
  }

  #listener(range: KeyRange): Omit<KeyListener, 'missed' | 'failed'> {
    return {
      following: (behind) => {
        const was = this.#behind.get(range) ?? null;
        if (behind === null) this.#behind.delete(range);
        else this.#behind.set(range, behind);
        const isNew = this.#lost.delete(range) || was !== behind;
        if (isNew && this.#lost.size === 0) this.#options.served(true, null, this.#maxBehind());
      },
      lost: (failure) => {
        this.#lost.add(range);
        this.#behind.delete(range);
        this.#options.served(false, failure, null);
      },
      events: (events, isWhole) => {
        if (this.#hasFailed) return;
        try {
          for (const event of events) this.#options.event(event);
        } catch (error) {
          this.#hasFailed = true;
          this.#fail(error);
          return;
        }
        if (isWhole) this.#midRevision.delete(range);
        else this.#midRevision.add(range);
        const last = events.at(-1);
        if (last) this.#options.batch(last.revision, this.#midRevision.size === 0);
      },
    };
  }

  #maxBehind(): bigint | null {
    let max: bigint | null = null;
    for (const revision of this.#behind.values()) if (max === null || revision > max) max = revision;
    return max;
  }
}
