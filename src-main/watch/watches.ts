import { randomUUID } from 'node:crypto';
import {
  blindSpot,
  defaultOptions,
  type EventPreviews,
  type FailedFile,
  MAX_WATCHES,
  type WatchesState,
  type WatchFrom,
  type WatchOptions,
  type WatchRange,
} from '@shared/contract/watch';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { AlertInfo, AlertRule } from '@shared/contract/watch-rules';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import { type Live, pause } from '../base/live';
import { type Recorder, recorded } from '../base/etcdctl/recorder';
import { watchCommand } from '../base/etcdctl/watch-command';
import type { WatchSource } from './feed';
import { decoderOf, type DecodingValues } from './log/decoder';
import { previewsOf } from './log/previews';
import { SharedBudget } from './log/shared-budget';
import { LoggedWatch, type LoggedWatchOptions } from './logged-watch';
import { keyRangeOf } from './range';
import type { SavedWatches } from './saved-watches';
import { type Start, startSince } from './since';

export interface WatchesOptions {
  /** NOT_FOUND when the connection does not exist. */
  readonly source: (connection: ConnectionRef) => WatchSource;
  readonly recorder: Recorder;
  /** Without it, filters and alerts see values as they are stored. */
  readonly values?: DecodingValues;
  /** Without it, watches end with the engine. */
  readonly saved?: SavedWatches;
  /** False where the host offers no shell. An alert that was saved with a command then fires without it. */
  readonly runsCommands?: boolean;
}

/** A watch that no member has accepted within this time, in milliseconds, is shown anyway and keeps trying. */
const TAKEN_WITHIN_MS = 2000;

interface Held {
  readonly connection: ConnectionRef;
  readonly watch: LoggedWatch;
}

/** The watches of all connections, until they are stopped or their connection is gone. */
export class Watches implements Disposable {
  readonly #options: WatchesOptions;
  readonly #held = new Map<string, Held>();
  readonly #budget = new SharedBudget();
  readonly #listeners = new Listeners();
  readonly #alertListeners = new Listeners();

  constructor(options: WatchesOptions) {
    this.#options = options;
  }

  /** Opens the saved watches of these connections. Each begins at the present, as soon as its cluster answers. */
  restore(isThere: (connection: ConnectionRef) => boolean): void {
    for (const { id, connection, range, options, alerts } of this.#options.saved?.of(isThere) ?? []) {
      const watch = this.#open(connection, { id, range, options, from: null });
      for (const alert of alerts) watch.alerts.set(alert.id, alert.rule);
      this.#held.set(id, { connection, watch });
    }
  }

  /** The state of a connection's watches, oldest first. */
  state(connection: ConnectionRef): Live<WatchesState> {
    const value = () => ({
      watches: this.#of(connection).map(({ watch }) => watch.info),
      problem: this.#options.saved?.problem,
    });
    return {
      get value() {
        return value();
      },
      onChange: (listener) => this.#listeners.add(listener),
    };
  }

  /** The alerts of all watches, and their files that failed. */
  alerts(): Live<{ alerts: AlertInfo[]; failedFiles: FailedFile[] }> {
    const held = this.#held;
    const of = ({ connection, watch }: Held) =>
      watch.alerts.infos.map((info) => ({
        ...info,
        connection,
        watch: watch.id,
        watchFailure: watch.failure,
      }));
    return {
      get value() {
        const all = [...held.values()];
        return { alerts: all.flatMap(of), failedFiles: all.flatMap(({ watch }) => watch.files.failed) };
      },
      onChange: (listener) => this.#alertListeners.add(listener),
    };
  }

  /**
   * Starts a watch; returns its ID when a member has accepted it, or after two seconds. For errors see the
   * contract.
   */
  async start(
    connection: ConnectionRef,
    range: WatchRange,
    from: WatchFrom,
    signal?: AbortSignal,
    options = defaultOptions,
  ): Promise<string> {
    const start =
      from === null || typeof from === 'string'
        ? { from }
        : await startSince(this.#options.source(connection), keyRangeOf(range), from.minutes, signal);
    const run = () => this.#start(connection, range, start, options, signal);
    const command = watchCommand(range, start.from, options);
    return recorded(this.#options.recorder, { connection, area: 'watch', command }, run);
  }

  /** NOT_FOUND when it was stopped. */
  get(id: string): LoggedWatch {
    return this.#heldBy(id).watch;
  }

  /** See `previews` of the contract. */
  previews(id: string, seq: number, signal?: AbortSignal): Promise<EventPreviews> {
    const { watch, connection } = this.#heldBy(id);
    return previewsOf(
      watch.log.entry(seq),
      async (pair) => (await this.#options.values?.previews(connection, [pair], signal))?.[0] ?? null,
    );
  }

  /** Adds an alert (`alert` null) or changes one. For errors see the contract. */
  setAlert(id: string, alert: string | null, rule: AlertRule): void {
    const { info, alerts } = this.get(id);
    const known = alerts.infos.find((each) => each.id === alert);
    // Setting a command amounts to shell access.
    const isNewCommand = rule.command !== '' && rule.command !== known?.rule.command;
    if (isNewCommand && this.#options.runsCommands === false) throw new Failure('TERMINAL_OFF', {});
    const spot = blindSpot(rule, info.options);
    if (spot) throw new Failure('ALERT_BLIND', { spot });
    alerts.set(alert ?? randomUUID(), rule);
    this.#save(id);
  }

  /** Removes an alert, and returns when its command has ended. */
  async removeAlert(id: string, alert: string): Promise<void> {
    const removing = this.get(id).alerts.remove(alert);
    this.#save(id);
    await removing;
  }

  /** Stops a watch for good and discards its log; does nothing when it is gone. */
  async stop(id: string): Promise<void> {
    const held = this.#held.get(id);
    if (!held) return;
    this.#held.delete(id);
    this.#options.saved?.remove(id);
    this.#changed();
    this.#alertListeners.emit();
    await held.watch.dispose();
  }

  /** Stops the watches of connections that are gone. */
  async retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    const gone = [...this.#held].filter(([, { connection }]) => !isThere(connection));
    await Promise.all(gone.map(([id]) => this.stop(id)));
  }

  /** Ends all watches. They stay saved. */
  async dispose(): Promise<void> {
    const held = [...this.#held.values()];
    this.#held.clear();
    this.#listeners.clear();
    await Promise.all(held.map(({ watch }) => watch.dispose()));
  }

  #heldBy(id: string): Held {
    const held = this.#held.get(id);
    if (!held) throw new Failure('NOT_FOUND', { what: 'watch', name: id });
    return held;
  }

  async #start(
    connection: ConnectionRef,
    range: WatchRange,
    { from, marker }: Start,
    options: WatchOptions,
    signal?: AbortSignal,
  ): Promise<string> {
    const limit = () => {
      if (this.#of(connection).length >= MAX_WATCHES)
        throw new Failure('TOO_MANY_WATCHES', { limit: MAX_WATCHES });
    };
    limit();
    const source = this.#options.source(connection);
    const asked = from === null ? null : BigInt(from);
    const first = await source.beginning(keyRangeOf(range), asked, signal);
    limit();
    const id = randomUUID();
    const watch = this.#open(connection, { id, range, from: first, marker, options });
    const refused = await Promise.race([watch.taken, pause(TAKEN_WITHIN_MS, signal)]);
    if (refused || signal?.aborted) {
      await watch.dispose();
      throw refused ? new Failure(refused.code, refused.data) : new Failure('CANCELLED', { action: 'watch' });
    }
    try {
      // The connection may have been removed meanwhile, before this watch could be stopped with it.
      this.#options.source(connection);
    } catch (error) {
      await watch.dispose();
      throw error;
    }
    this.#held.set(id, { connection, watch });
    this.#save(id);
    return id;
  }

  #open(
    connection: ConnectionRef,
    wanted: Pick<LoggedWatchOptions, 'id' | 'range' | 'from' | 'marker' | 'options'>,
  ): LoggedWatch {
    return new LoggedWatch({
      ...wanted,
      open: (...args) => this.#options.source(connection).open(...args),
      shared: this.#budget,
      decoder: this.#options.values && decoderOf(this.#options.values, connection),
      runsCommands: this.#options.runsCommands,
      changed: () => this.#changed(),
      alerted: () => this.#alertListeners.emit(),
    });
  }

  #save(id: string): void {
    const held = this.#held.get(id);
    if (!held) return;
    const { range, options } = held.watch.info;
    const alerts = held.watch.alerts.infos.map((alert) => ({ id: alert.id, rule: alert.rule }));
    this.#options.saved?.put({ id, connection: held.connection, range, options, alerts });
    this.#changed();
  }

  #of(connection: ConnectionRef): readonly Held[] {
    return [...this.#held.values()].filter((held) => isSame(held.connection, connection));
  }

  #changed(): void {
    this.#listeners.emit();
  }
}

function isSame(some: ConnectionRef, other: ConnectionRef): boolean {
  return JSON.stringify(some) === JSON.stringify(other);
}
