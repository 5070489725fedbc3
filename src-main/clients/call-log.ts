import { type CallLogRow, type Client, MAX_CALLS } from '@shared/contract/clients';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import type { NumberedLog } from '../base/log-view/log-view';
import type { SeenCall } from '../local/relay/traffic/report';

/** A call, with who made it and where. It becomes a row only when a window shows it. */
export interface LoggedCall {
  readonly kind: 'call';
  readonly call: SeenCall;
  readonly client: string;
  readonly process: Client['process'];
  readonly member: string;
}

type Unnumbered<Row> = Row extends unknown ? Omit<Row, 'seq'> : never;
export type LogEntry = LoggedCall | Unnumbered<Exclude<CallLogRow, { kind: 'call' }>>;

/**
 * The latest calls of a cluster's clients. While it is paused, what it shows stays, and as many calls again may wait.
 * Further ones are counted as skipped.
 */
export class CallLog implements NumberedLog<LogEntry> {
  readonly #capacity: number;
  readonly #listeners = new Listeners();
  #entries: LogEntry[] = [];
  #first = 0;
  /** The entries that wait; null while it is not paused. */
  #waiting: LogEntry[] | null = null;
  #waitingCalls = 0;

  constructor(capacity = MAX_CALLS) {
    this.#capacity = capacity;
  }

  get first(): number {
    return this.#first;
  }

  get visibleEnd(): number {
    return this.#first + this.#entries.length;
  }

  get state(): { paused: boolean; waiting: number } {
    return { paused: this.#waiting !== null, waiting: this.#waitingCalls };
  }

  entry(seq: number): LogEntry | null {
    return this.#entries[seq - this.#first] ?? null;
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  add(entries: readonly LogEntry[]): void {
    if (this.#waiting) for (const entry of entries) this.#keepWaiting(this.#waiting, entry);
    else if (entries.length > 0) this.#show(entries);
  }

  pause(): void {
    this.#waiting ??= [];
  }

  resume(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    this.#waitingCalls = 0;
    this.#show(waiting);
  }

  /** Removes what is shown, but not what waits. */
  clear(): void {
    this.#first = this.visibleEnd;
    this.#entries = [];
    this.#listeners.emit();
  }

  #show(entries: readonly LogEntry[]): void {
    for (const entry of entries) this.#entries.push(entry);
    this.#first += this.#entries.splice(0, this.#entries.length - this.#capacity).length;
    this.#listeners.emit();
  }

  #keepWaiting(waiting: LogEntry[], entry: LogEntry): void {
    const calls = callsIn(entry);
    this.#waitingCalls += calls;
    const lastPlace = this.#capacity - 1;
    if (waiting.length < lastPlace) {
      waiting.push(entry);
      return;
    }
    const gap = waiting[lastPlace];
    waiting[lastPlace] =
      gap?.kind === 'skipped'
        ? { ...gap, calls: gap.calls + calls }
        : { kind: 'skipped', at: new Date().toISOString(), calls };
  }
}

function callsIn(entry: LogEntry): number {
  if (entry.kind === 'skipped') return entry.calls;
  return entry.kind === 'call' ? 1 : 0;
}
