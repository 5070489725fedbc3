import { toText } from '@shared/bytes';
import type { WatchMarker } from '@shared/contract/watch';
import { type AlertInfo, type AlertRule, MAX_ALERTS } from '@shared/contract/watch-rules';
import { Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { EventLoopYielder } from '../../base/scheduling/slices';
import type { Entry } from '../log/event-log';
import { type Matcher, matcherOf } from '../log/matcher';
import { changeAt } from '../log/rows';
import { runAlertCommand } from './alert-command';
import { Backlog, type Followed } from './backlog';

/** Bytes of a key that a notification has room for. */
const KEY_SHOWN = 200;

const GAPS: ReadonlySet<WatchMarker['kind']> = new Set([
  'missed',
  'uncertain',
  'other-history',
  'other-cluster',
]);

interface Alert {
  readonly info: Omit<AlertInfo, 'connection' | 'watch' | 'watchFailure'>;
  readonly removed: AbortController;
  matches: Matcher | null;
  /** By a clock that only goes forward; milliseconds. */
  firedAt: number;
  gapAt: number;
  /** Its command while that runs. */
  running: Promise<void> | null;
}

/** The alerts of one watch. They check new events in slices, and cost nothing while there are none. */
export class Alerts implements Disposable {
  readonly #alerts = new Map<string, Alert>();
  #backlog: Backlog | null = null;

  /** Calls `changed` after each change of `infos`. */
  constructor(
    private readonly watch: Followed,
    private readonly changed: () => void,
    private readonly runsCommands = true,
  ) {}

  get infos(): Alert['info'][] {
    return [...this.#alerts.values()].map(({ info }) => ({ ...info }));
  }

  /** Adds an alert, or gives it another rule and ends its quiet period. TOO_MANY_ALERTS. */
  set(id: string, rule: AlertRule): void {
    const known = this.#alerts.get(id);
    if (!known && this.#alerts.size >= MAX_ALERTS)
      throw new Failure('TOO_MANY_ALERTS', { limit: MAX_ALERTS });
    const armed = { matches: matcherOf(rule, this.watch.decoder), firedAt: -Infinity, gapAt: -Infinity };
    if (known) {
      Object.assign(known, armed);
      Object.assign(known.info, { rule, commandFailure: null });
    } else {
      const info = {
        id,
        rule,
        matched: 0,
        fired: 0,
        gaps: 0,
        last: null,
        commandFailure: null,
        commandsSkipped: 0,
      };
      this.#alerts.set(id, { ...armed, info, removed: new AbortController(), running: null });
    }
    if (!this.#backlog) void this.#check((this.#backlog = new Backlog(this.watch)));
    this.changed();
  }

  /** Removes an alert and kills its command; does nothing when it is gone. */
  async remove(id: string): Promise<void> {
    const alert = this.#alerts.get(id);
    this.#alerts.delete(id);
    if (this.#alerts.size === 0) {
      this.#backlog?.dispose();
      this.#backlog = null;
    }
    this.changed();
    alert?.removed.abort();
    await alert?.running;
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#alerts.keys()].map((id) => this.remove(id)));
  }

  async #check(backlog: Backlog): Promise<void> {
    const yielder = new EventLoopYielder();
    for await (const entries of backlog) {
      for (const entry of entries) {
        if (entry.marker && GAPS.has(entry.marker.kind)) this.#noteGap();
        for (const alert of this.#alerts.values()) {
          const { rule } = alert.info;
          const verdict = !entry.marker && (alert.matches?.(entry) ?? true);
          // The alert may be changed or removed while the value is decoded.
          if (verdict && (await verdict) && this.#alerts.get(alert.info.id)?.info.rule === rule)
            this.#matched(alert, entry);
          if (yielder.isDue) await yielder.yieldNow();
        }
      }
    }
  }

  #noteGap(): void {
    for (const alert of this.#alerts.values()) {
      if (isQuiet(alert, alert.gapAt)) continue;
      alert.gapAt = performance.now();
      alert.info.gaps++;
    }
    this.changed();
  }

  #matched(alert: Alert, entry: Entry): void {
    alert.info.matched++;
    if (!isQuiet(alert, alert.firedAt)) this.#fire(alert, entry);
    this.changed();
  }

  #fire(alert: Alert, entry: Entry): void {
    const { info } = alert;
    const { chunk, index } = entry;
    alert.firedAt = performance.now();
    info.fired++;
    info.last = {
      at: new Date().toISOString(),
      seq: chunk.first + index,
      change: changeAt(chunk.what(index)),
      key: toText(chunk.key(index).subarray(0, KEY_SHOWN)),
    };
    if (info.rule.command === '' || !this.runsCommands) return;
    if (alert.running) info.commandsSkipped++;
    alert.running ??= runAlertCommand(info.rule, entry, alert.removed.signal).then((failure) => {
      info.commandFailure = failure;
      alert.running = null;
      this.changed();
    });
  }
}

function isQuiet({ info }: Alert, since: number): boolean {
  return performance.now() - since < info.rule.quietSeconds * 1000;
}
