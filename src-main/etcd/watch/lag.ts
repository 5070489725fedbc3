import type { Disposable } from '../../base/lifecycle';
import { DisposableStore } from '../../base/lifecycle';
import { pause } from '../../base/live';
import type { Lineage } from '../client/lineage';
import type { AdaptiveTimeouts } from '../adaptive-timeouts';

/**
 * A watch that lacks a known revision for this long asks its member for its progress. It is behind when the answer takes this
 * much longer than a round trip. Milliseconds.
 */
const GRACE_MS = 500;
/** How long to wait before retrying a confirming read that failed. Milliseconds. */
const CONFIRM_AGAIN_MS = 5000;

export interface LagOptions {
  readonly lineage: Lineage;
  readonly timeouts: AdaptiveTimeouts;
  /** The revision up to which everything has arrived. */
  readonly covered: () => bigint;
  /** Asks the member for its progress. */
  readonly ask: () => void;
  /** Makes a linearizable read: if the cluster has not reached what a member claims, the lineage learns so. */
  readonly confirm: (signal: AbortSignal) => Promise<unknown>;
  /** Whether the watch is known to be behind already, and so must be told when it has caught up. */
  readonly wasBehind?: boolean;
  /** The watch is behind what the cluster has reached, or no longer (null). */
  readonly tell: (behind: bigint | null) => void;
}

/**
 * Detects that an open watch is behind the cluster's known revision. That revision may be only one member's claim, so a
 * linearizable read confirms it.
 */
export class Lag implements Disposable {
  readonly #options: LagOptions;
  readonly #store = new DisposableStore();
  #timer: NodeJS.Timeout | null = null;
  /** The revision that was reached when the timer was set. */
  #target = 0n;
  #hasAsked = false;
  #behind = false;
  #wasBehind: boolean;
  #confirming = new AbortController();
  /** The revision of the member's last progress notification, reliable or not. */
  #promised = 0n;
  #eventsAt = -Infinity;

  constructor(options: LagOptions) {
    this.#options = options;
    this.#wasBehind = options.wasBehind ?? false;
    this.#store.add(options.lineage.onMoved(() => this.#look()));
    this.#store.defer(() => this.#stop());
    this.#store.defer(() => this.#confirming.abort());
    this.#look();
  }

  /**
   * The member sent events, from that revision on. They disprove an earlier progress notification that covered them.
   */
  heardEvents(first: bigint): void {
    this.#eventsAt = performance.now();
    if (first <= this.#promised) this.#promised = 0n;
    this.heard(0n);
  }

  /**
   * The member says that it has sent everything up to `promised`, or 0. An unreliable notification does not count right
   * after events, because more of them may follow.
   */
  heard(promised: bigint, isSure = true): void {
    const counts = isSure || performance.now() - this.#eventsAt >= GRACE_MS;
    if (counts && promised > this.#promised) this.#promised = promised;
    if (this.#target === 0n || this.#isThere(this.#target)) this.#arrived();
  }

  dispose(): Promise<void> {
    return this.#store.dispose();
  }

  #look(): void {
    const { newest } = this.#options.lineage;
    // The target revision turned out to be a wrong claim.
    if (newest < this.#target) this.#arrived();
    if (this.#timer || this.#behind || this.#isThere(newest)) return;
    this.#target = newest;
    this.#hasAsked = false;
    this.#wait();
  }

  #wait(): void {
    const travelMs = this.#hasAsked ? this.#options.timeouts.roundTripMs : 0;
    this.#timer = setTimeout(() => this.#due(), GRACE_MS + travelMs);
  }

  #due(): void {
    this.#timer = null;
    if (this.#isThere(this.#target)) {
      this.#look();
    } else if (!this.#hasAsked) {
      this.#hasAsked = true;
      this.#options.ask();
      this.#wait();
    } else {
      this.#behind = true;
      this.#trail();
      this.#options.tell(this.#target);
      void this.#confirm();
    }
  }

  /** Moves the target along, a second behind the cluster. Otherwise a watch that falls ever further behind would count as live at each old target. */
  #trail(): void {
    const { lineage, timeouts, ask } = this.#options;
    const { newest } = lineage;
    if (newest > this.#target) ask();
    this.#timer = setTimeout(
      () => {
        this.#target = newest < lineage.newest ? newest : lineage.newest;
        this.#trail();
      },
      2 * GRACE_MS + timeouts.roundTripMs,
    );
  }

  async #confirm(): Promise<void> {
    const { signal } = this.#confirming;
    while (this.#behind && !signal.aborted) {
      try {
        await this.#options.confirm(signal);
        return;
      } catch {
        await pause(CONFIRM_AGAIN_MS, signal);
      }
    }
  }

  #arrived(): void {
    this.#stop();
    this.#target = 0n;
    if (this.#behind || this.#wasBehind) {
      this.#behind = this.#wasBehind = false;
      this.#confirming.abort();
      this.#confirming = new AbortController();
      this.#options.tell(null);
    }
    this.#look();
  }

  #stop(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
  }

  #isThere(revision: bigint): boolean {
    return this.#promised >= revision || this.#options.covered() >= revision;
  }
}
