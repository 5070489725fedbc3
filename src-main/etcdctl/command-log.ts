import type { CommandArea } from '@shared/contract/etcdctl';
import type { FailureValue } from '@shared/contract/base/failures';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { Disposable } from '../base/lifecycle';
import { withoutLargeParts } from '../base/bytes/truncate';
import { Listeners } from '../base/listeners';
import type { EtcdctlCommand, RecordedAction, Recorder } from '../base/etcdctl/recorder';
import { withFullKeys } from './full-keys';
import { masked } from './masked';
import { bytesOf } from '../base/etcdctl/quote';
import { type ShellLine, shellLine } from '../base/etcdctl/shell-line';

/** How many characters of a line a row shows; the rest is fetched on demand. */
const START = 400;

/** A recorded action. */
export interface Entry extends ShellLine {
  readonly seq: number;
  readonly at: string;
  readonly connection: ConnectionRef;
  readonly endpoints: string[] | undefined;
  readonly area: CommandArea;
  readonly command: EtcdctlCommand;
  /** The start of its line, without secrets. */
  readonly start: string;
  readonly failure: FailureValue | null;
  /** Approximate memory that it takes, in bytes. */
  readonly size: number;
}

export interface CommandLogLimits {
  readonly entries: number;
  /** Approximate bytes of all recorded commands and their lines. */
  readonly bytes: number;
}

/** The endpoints that a remote connection has now. */
type EndpointsOf = (id: string) => string[] | undefined;

/** The namespace of a remote connection; empty for none. */
type NamespaceOf = (id: string) => Uint8Array;

interface CommandLogOptions {
  readonly limits?: CommandLogLimits;
  readonly endpointsOf?: EndpointsOf;
  readonly namespaceOf?: NamespaceOf;
}

const LIMITS: CommandLogLimits = { entries: 2000, bytes: 8 * 1024 * 1024 };

/** The latest actions of all windows, oldest first, within bounds; read through a `CommandView`. */
export class CommandLog implements Recorder {
  readonly #limits: CommandLogLimits;
  readonly #endpointsOf: EndpointsOf;
  readonly #namespaceOf: NamespaceOf;
  readonly #listeners = new Listeners();
  #entries: Entry[] = [];
  #size = 0;
  #next = 0;

  constructor({
    limits = LIMITS,
    endpointsOf = () => undefined,
    namespaceOf = () => new Uint8Array(),
  }: CommandLogOptions = {}) {
    this.#limits = limits;
    this.#endpointsOf = endpointsOf;
    this.#namespaceOf = namespaceOf;
  }

  record(action: RecordedAction, failure: FailureValue | null): void {
    const { connection, area, command: asked } = unpinned(action);
    const whole =
      connection.kind === 'remote' ? withFullKeys(this.#namespaceOf(connection.id), asked) : asked;
    const command = withoutLargeParts(whole);
    const line = shellLine(command);
    const entry: Entry = {
      seq: this.#next++,
      at: new Date().toISOString(),
      connection,
      endpoints: connection.kind === 'remote' ? this.#endpointsOf(connection.id) : undefined,
      area,
      command,
      // A slice would keep the whole line in memory.
      start: structuredClone(shellLine(withoutLargeParts(masked(whole))).line.slice(0, START)),
      failure,
      ...line,
      size: sizeOf(command) + 2 * line.line.length,
    };
    this.#entries.push(entry);
    this.#size += entry.size;
    this.#forget();
    this.#listeners.emit();
  }

  /** The recorded actions, oldest first. */
  get entries(): readonly Entry[] {
    return this.#entries;
  }

  /** How many were ever recorded, which is also the next `seq`. */
  get total(): number {
    return this.#next;
  }

  entry(seq: number): Entry | null {
    const first = this.#next - this.#entries.length;
    return this.#entries[seq - first] ?? null;
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  /** The last one stays, whatever its size. */
  #forget(): void {
    let gone = 0;
    const { entries, bytes } = this.#limits;
    const isOver = () => this.#entries.length - gone > entries || this.#size > bytes;
    while (isOver() && gone < this.#entries.length - 1) this.#size -= this.#entries[gone++]?.size ?? 0;
    if (gone > 0) this.#entries = this.#entries.slice(gone);
  }
}

function sizeOf({ args = [], stdin = '' }: EtcdctlCommand): number {
  return [...args, stdin].reduce((sum, part) => sum + bytesOf(part).length, 0);
}

/** An action on a connection that is pinned to a revision belongs to that connection, and its reads name the revision. */
function unpinned({ connection, area, command }: RecordedAction): RecordedAction {
  const { words, flags = [] } = command;
  const readsNow = words[0] === 'get' && !flags.some((flag) => flag.startsWith('--rev='));
  const isPast = readsNow && connection.at !== undefined;
  return {
    connection: presentOf(connection),
    area,
    command: isPast ? { ...command, flags: [...flags, `--rev=${connection.at}`] } : command,
  };
}
