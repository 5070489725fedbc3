import { isUtf8 } from 'node:buffer';
import { randomUUID } from 'node:crypto';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { CompiledSchema, SchemaFile } from '@shared/contract/schemas';
import {
  type Ahead,
  type Checked,
  type DecodedValue,
  type Encoded,
  type FormatName,
  MAX_DECODED,
  MAX_VALUE,
  type Obstacle,
  SMALL_TEXT,
  type ValuePreview,
  type ValueStart,
} from '@shared/contract/values';
import { isPlainText } from '@shared/values/plain';
import { asBuffer } from '../base/bytes/buffer';
import { Failure, isFailure } from '../base/failure';
import type { Launcher } from '../base/programs/launcher';
import { EventLoopYielder } from '../base/scheduling/slices';
import { maskedValue } from '../base/secrets/verdict';
import { startOf } from './decoding/start';
import type { Extent, Subject, TaskInput } from './decoding/tasks';
import type { BoundMessage } from './format/format';
import { hexLine, objectInJson, previewOf } from './format/preview';
import { TaskThread } from './task-thread';

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}
interface Asked extends Pair {
  readonly connection: ConnectionRef;
  readonly steps: readonly FormatName[];
}

/** A pair without its value, and what a window gets in place of that. */
interface Deferral<P extends Pair> {
  readonly current: P;
  readonly deferred: { readonly start: ValueStart; readonly size: number; readonly ticket: string };
}

/** How the values of a list are read. */
interface Reading<T> {
  readonly plain: (value: Buffer, key: Uint8Array) => T;
  /** Answers for the first values of a batch, at least one. */
  readonly inThread: (batch: readonly Subject[]) => Promise<T[]>;
  readonly tooComplex: (subject: Subject) => T;
  /** The bytes that an answer of the thread holds, if they can be many. */
  readonly sizeOf?: (answer: T) => number;
  /** A larger value counts as too complex: handing it to the thread would block the engine. */
  readonly maxBytes?: number;
}

export interface ValuesOptions {
  readonly launcher: Launcher;
  readonly messageOf: (connection: ConnectionRef, key: Uint8Array) => BoundMessage | null;
}

/** A larger value is looked at in a thread even if it is plain text. Bytes. */
const SMALL = 16 * 1024;
/** What one task gets at most, unless a single value is larger. */
const BATCH = { values: 16, bytes: 2 ** 20 };
/** The values that are kept for their tickets, as far as they fit into `MAX_VALUE` together. */
const MAX_SENT = 16;

/** On demand, because the YAML parser would slow down the engine's start. */
const loadFields = () => import('./format/fields');

/**
 * Detects and decodes the formats of values. No decoder runs in the main thread, because a few hundred bytes can
 * inflate to megabytes. Lists have a thread of their own, so that a search does not hold up the open key. A call about
 * one value can fail with VALUE_TOO_COMPLEX; in a list, such a value stays undecoded.
 */
export class Values {
  readonly #editor: TaskThread;
  readonly #lists: TaskThread;
  readonly #messageOf: ValuesOptions['messageOf'];
  readonly #sent = new Map<string, Asked & Extent>();

  constructor({ launcher, messageOf }: ValuesOptions) {
    this.#editor = new TaskThread(launcher);
    this.#lists = new TaskThread(launcher);
    this.#messageOf = messageOf;
  }

  /** See `values.decode` of the contract, and so for the next three. */
  decode(asked: Asked & Extent, signal?: AbortSignal): Promise<DecodedValue> {
    return this.#editor.run('decode', this.#subject(asked), signal);
  }

  obstacle(asked: Asked, signal?: AbortSignal): Promise<Obstacle | null> {
    return this.#editor.run('obstacle', this.#subject(asked), signal);
  }

  async encode(asked: Asked & { readonly content: Uint8Array }, signal?: AbortSignal): Promise<Encoded> {
    const result = await this.#editor.run('encode', this.#subject(asked), signal);
    if ('why' in result) throw new Failure('VALUE_READ_ONLY', {});
    return result;
  }

  check(asked: TaskInput<'check'>, signal?: AbortSignal): Promise<Checked> {
    return this.#editor.run('check', asked, signal);
  }

  /** See `schemas.compile` of the contract. */
  async compile(files: readonly SchemaFile[], signal?: AbortSignal): Promise<CompiledSchema> {
    const result = await this.#editor.run('compile', files, signal);
    if ('why' in result) throw new Failure('SCHEMA_REFUSED', result);
    return result;
  }

  /**
   * Saves a window from sending a value back. A binary or a large encoded value is decoded on its way there; when that fails, the
   * window asks itself. A small text must not wait for the thread, so it gets a ticket for `decodeSent`. What is not
   * decoded comes with its secrets masked, if it has any.
   */
  async ahead(connection: ConnectionRef, pair: Pair, signal?: AbortSignal): Promise<Ahead> {
    const asked = asFound(connection, pair);
    const decoded = needsThread(pair) ? await this.decode(asked, signal).catch(() => null) : null;
    return decoded ? { decoded } : this.#undecoded(asked);
  }

  /** As `ahead`, but of a large value it gives only the start, and keeps the value for `whole`. See `keys.get` of the contract. */
  async startFirst<P extends Pair>(
    connection: ConnectionRef,
    pair: P,
    signal?: AbortSignal,
  ): Promise<Ahead | Deferral<P>> {
    const asked = asFound(connection, pair);
    const found = needsThread(pair)
      ? await this.#editor.run('startOrDecode', this.#subject(asked), signal).catch(() => null)
      : startOf(pair.key, asBuffer(pair.value), null);
    if (!found) return this.#undecoded(asked);
    if ('steps' in found) return { decoded: found };
    return {
      current: { ...pair, value: new Uint8Array(0) },
      deferred: { start: found, size: pair.value.length, ticket: this.#ticketFor(asked) },
    };
  }

  /** See `values.whole` of the contract. */
  async whole(ticket: string, signal?: AbortSignal): Promise<(Ahead & Pick<Pair, 'value'>) | null> {
    const asked = this.#redeem(ticket);
    return asked && { value: asked.value, ...(await this.ahead(asked.connection, asked, signal)) };
  }

  /** See `values.decodeSent` of the contract. */
  async decodeSent(ticket: string, signal?: AbortSignal): Promise<DecodedValue | null> {
    const asked = this.#redeem(ticket);
    return asked && this.decode(asked, signal);
  }

  #undecoded(asked: Asked & Extent): Ahead {
    const { key, value } = asked;
    const masked = maskedValue(key, value);
    const verdict = masked === null ? {} : { masked };
    return value.length > SMALL_TEXT || !isUtf8(value)
      ? verdict
      : { ...verdict, ticket: this.#ticketFor(asked) };
  }

  #ticketFor(asked: Asked & Extent): string {
    const ticket = randomUUID();
    this.#sent.set(ticket, asked);
    let bytes = 0;
    for (const [at, [old, { value }]] of [...this.#sent].reverse().entries())
      if (at >= MAX_SENT || (bytes += value.length) > MAX_VALUE) this.#sent.delete(old);
    return ticket;
  }

  #redeem(ticket: string): (Asked & Extent) | null {
    const asked = this.#sent.get(ticket) ?? null;
    this.#sent.delete(ticket);
    return asked;
  }

  /**
   * What each value surely decodes to, or the value itself; null for one that is too complex. Secrets are not masked.
   * Stops early once it has decoded `MAX_DECODED` bytes, so ask again for the rest.
   */
  contents(
    connection: ConnectionRef,
    pairs: readonly Pair[],
    signal?: AbortSignal,
  ): Promise<(Uint8Array | null)[]> {
    return this.#each<Uint8Array | null>(connection, pairs, {
      plain: (value) => value,
      inThread: (batch) => this.#lists.run('contents', batch, signal),
      tooComplex: () => null,
      sizeOf: (content) => content?.length ?? 0,
    });
  }

  /** What a list shows of each value. */
  previews(connection: ConnectionRef, pairs: readonly Pair[], signal?: AbortSignal): Promise<ValuePreview[]> {
    return this.#each(connection, pairs, {
      plain: (value, key) => previewOf(value, [], objectInJson(value), key),
      inThread: (batch) => this.#lists.run('previews', batch, signal),
      tooComplex: ({ value }) => ({ steps: [], fact: null, line: hexLine(asBuffer(value)) }),
      maxBytes: MAX_DECODED,
    });
  }

  /** The fields of each decoded value, see `fieldsAt`. */
  async fields(
    connection: ConnectionRef,
    pairs: readonly Pair[],
    paths: readonly string[],
    signal?: AbortSignal,
  ): Promise<(string | null)[][]> {
    const { fieldsAt } = await loadFields();
    return this.#each(connection, pairs, {
      plain: fieldsAt(paths),
      inThread: (subjects) => this.#lists.run('fields', { subjects, paths }, signal),
      tooComplex: () => paths.map(() => null),
      maxBytes: MAX_DECODED,
    });
  }

  /** One whole field of each decoded value, see `wholeFieldAt`. Stops early as `contents` does. */
  async field(
    connection: ConnectionRef,
    pairs: readonly Pair[],
    path: string,
  ): Promise<(Uint8Array | null)[]> {
    const { wholeFieldAt } = await loadFields();
    return this.#each(connection, pairs, {
      plain: wholeFieldAt(path),
      inThread: (subjects) => this.#lists.run('field', { subjects, path }),
      tooComplex: () => null,
      sizeOf: (field) => field?.length ?? 0,
      maxBytes: MAX_DECODED,
    });
  }

  async #each<T>(connection: ConnectionRef, pairs: readonly Pair[], reading: Reading<T>): Promise<T[]> {
    const results = new Array<T>(pairs.length);
    const yielder = new EventLoopYielder();
    const others: (Subject & { readonly at: number })[] = [];
    for (const [at, pair] of pairs.entries()) {
      const [value, message] = [asBuffer(pair.value), this.#messageOf(connection, pair.key)];
      const isPlain = !message && value.length <= SMALL && isUtf8(value) && isPlainText(value.toString());
      if (isPlain) results[at] = reading.plain(value, pair.key);
      else if (value.length > (reading.maxBytes ?? Infinity))
        results[at] = reading.tooComplex({ message, value });
      else others.push({ at, message, key: new Uint8Array(pair.key), value });
      if (yielder.isDue) await yielder.yieldNow();
    }
    const answers = await inBatches(others, reading);
    for (const [index, { at }] of others.entries())
      if (answers[index] !== undefined) results[at] = answers[index];
    return results.slice(0, others[answers.length]?.at);
  }

  #subject<A extends Asked>(asked: A): A & Subject {
    return { ...asked, message: this.#messageOf(asked.connection, asked.key) };
  }

  async dispose(): Promise<void> {
    await Promise.all([this.#editor.dispose(), this.#lists.dispose()]);
  }
}

function asFound(connection: ConnectionRef, { key, value }: Pair): Asked & Extent {
  return { connection, key, value, steps: [], further: true };
}

/** Whether a value is decoded before it is sent. Never for one that a window shows at once, as plain text. */
function needsThread({ value }: Pair): boolean {
  return !isUtf8(value) || (value.length > SMALL_TEXT && !isPlainText(asBuffer(value).toString()));
}

/** Reads values in the thread until their answers hold `MAX_DECODED` bytes. When a batch is too complex, each of its values is tried alone. */
async function inBatches<T>(
  subjects: readonly Subject[],
  { inThread, tooComplex, sizeOf }: Reading<T>,
): Promise<T[]> {
  const answers: T[] = [];
  let [bytes, aloneUntil] = [0, 0];
  while (answers.length < subjects.length && bytes < MAX_DECODED) {
    const from = answers.length;
    const batch = batchOf(subjects.slice(from, from + (from < aloneUntil ? 1 : BATCH.values)));
    try {
      for (const answer of await inThread(batch)) {
        answers.push(answer);
        bytes += sizeOf?.(answer) ?? 0;
      }
    } catch (error) {
      if (!isFailure(error) || error.code !== 'VALUE_TOO_COMPLEX') throw error;
      if (batch.length > 1) aloneUntil = from + batch.length;
      else answers.push(...batch.map(tooComplex));
    }
  }
  return answers;
}

/** Copies of the first subjects that fit into a task. A view would take its whole page to the thread. */
function batchOf(subjects: readonly Subject[]): Subject[] {
  let bytes = 0;
  return subjects
    .filter(({ value }, at) => (bytes += value.length) <= BATCH.bytes || at === 0)
    .map((subject) => ({ ...subject, value: new Uint8Array(subject.value) }));
}
