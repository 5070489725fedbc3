import { isUtf8 } from 'node:buffer';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { CompiledSchema, SchemaFile } from '@shared/contract/schemas';
import {
  type Checked,
  type DecodedValue,
  type Encoded,
  type FormatName,
  MAX_DECODED,
  type Obstacle,
  SMALL_TEXT,
  type ValuePreview,
} from '@shared/contract/values';
import { isPlainText } from '@shared/values/plain';
import { asBuffer } from '../base/memory/buffer';
import { Failure, isFailure } from '../base/failure';
import { Breather } from '../base/pace/slices';
import type { Extent, Subject, TaskInput } from './decoding/tasks';
import type { BoundMessage } from './format/format';
import { fieldsAt, hexLine, objectInJson, previewOf } from './format/preview';
import { TaskThread } from './task-thread';

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}
interface Asked extends Pair {
  readonly connection: ConnectionRef;
  readonly steps: readonly FormatName[];
}

export interface ValuesOptions {
  /** The folder of the built threads; null for tests. */
  readonly threads: string | null;
  readonly messageOf: (connection: ConnectionRef, key: Uint8Array) => BoundMessage | null;
}

/** A larger value is looked at in a thread even if it is plain text. Bytes. */
const SMALL = 16 * 1024;
/** The values of one task: each may decode to `MAX_DECODED`. */
const BATCH = 16;
/** The texts that are kept for their tickets. */
const MOST_SENT = 16;

/**
 * Says what values are. No decoder runs in the main thread, because a few hundred bytes can inflate to megabytes. Lists
 * have a thread of their own, so that a search does not hold up the open key. A call about one value can fail with
 * VALUE_TOO_COMPLEX; in a list, such a value stays undecoded.
 */
export class Values {
  readonly #editor: TaskThread;
  readonly #lists: TaskThread;
  readonly #messageOf: ValuesOptions['messageOf'];
  readonly #sent = new Map<string, Asked & Extent>();

  constructor({ threads, messageOf }: ValuesOptions) {
    const file = threads === null ? null : join(threads, 'values.js');
    this.#editor = new TaskThread(file);
    this.#lists = new TaskThread(file);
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
   * Saves a window from sending a value back. A binary value is decoded on its way there; when that fails, the window asks
   * itself. A text must not wait for the thread, so a small one gets a ticket for `decodeSent`.
   */
  async ahead(
    connection: ConnectionRef,
    { key, value }: Pair,
    signal?: AbortSignal,
  ): Promise<{ readonly decoded?: DecodedValue; readonly ticket?: string }> {
    const asked = { connection, key, value, steps: [], further: true };
    if (!isUtf8(value))
      return this.decode(asked, signal).then(
        (decoded) => ({ decoded }),
        () => ({}),
      );
    if (value.length > SMALL_TEXT) return {};
    const ticket = randomUUID();
    this.#sent.set(ticket, asked);
    for (const old of [...this.#sent.keys()].slice(0, -MOST_SENT)) this.#sent.delete(old);
    return { ticket };
  }

  /** See `values.decodeSent` of the contract. */
  async decodeSent(ticket: string, signal?: AbortSignal): Promise<DecodedValue | null> {
    const asked = this.#sent.get(ticket);
    this.#sent.delete(ticket);
    return asked ? this.decode(asked, signal) : null;
  }

  /**
   * What each value surely decodes to, or the value itself; null for one that is too complex. Secrets are not masked.
   * VALUE_TOO_COMPLEX beyond 256 MiB in all.
   */
  contents(
    connection: ConnectionRef,
    pairs: readonly Pair[],
    signal?: AbortSignal,
  ): Promise<(Uint8Array | null)[]> {
    let size = 0;
    const decoded = async (batch: readonly Subject[]) => {
      const contents = await apart(
        batch,
        (some) => this.#lists.run('contents', some, signal),
        () => null,
      );
      for (const content of contents) size += content?.length ?? 0;
      if (size > BATCH * MAX_DECODED) throw new Failure('VALUE_TOO_COMPLEX', {});
      return contents;
    };
    return this.#each<Uint8Array | null>(connection, pairs, (value) => value, decoded);
  }

  /** What a list shows of each value. */
  previews(connection: ConnectionRef, pairs: readonly Pair[], signal?: AbortSignal): Promise<ValuePreview[]> {
    const inHex = ({ value }: Subject) => ({ steps: [], fact: null, line: hexLine(asBuffer(value)) });
    return this.#each(
      connection,
      pairs,
      (value) => previewOf(value, [], objectInJson(value)),
      (batch) => apart(batch, (some) => this.#lists.run('previews', some, signal), inHex),
    );
  }

  /** The JSON fields of each decoded value, see `fieldsAt`. */
  fields(
    connection: ConnectionRef,
    pairs: readonly Pair[],
    paths: readonly string[],
    signal?: AbortSignal,
  ): Promise<(string | null)[][]> {
    const read = (subjects: readonly Subject[]) => this.#lists.run('fields', { subjects, paths }, signal);
    return this.#each(connection, pairs, fieldsAt(paths), (batch) =>
      apart(batch, read, () => paths.map(() => null)),
    );
  }

  async #each<T>(
    connection: ConnectionRef,
    pairs: readonly Pair[],
    ofPlain: (value: Buffer) => T,
    ofOthers: (batch: readonly Subject[]) => Promise<T[]>,
  ): Promise<T[]> {
    const results = new Array<T>(pairs.length);
    const breather = new Breather();
    const others: (Subject & { readonly at: number })[] = [];
    for (const [at, pair] of pairs.entries()) {
      const [value, message] = [asBuffer(pair.value), this.#messageOf(connection, pair.key)];
      const isPlain = !message && value.length <= SMALL && isUtf8(value) && isPlainText(value.toString());
      if (isPlain) results[at] = ofPlain(value);
      // A view would take its whole page to the thread.
      else others.push({ at, message, value: new Uint8Array(value) });
      if (breather.isDue) await breather.breathe();
    }
    for (let from = 0; from < others.length; from += BATCH) {
      const batch = others.slice(from, from + BATCH);
      const answers = await ofOthers(batch);
      for (const [index, { at }] of batch.entries())
        if (answers[index] !== undefined) results[at] = answers[index];
    }
    return results;
  }

  #subject<A extends Asked>(asked: A): A & Subject {
    return { ...asked, message: this.#messageOf(asked.connection, asked.key) };
  }

  async dispose(): Promise<void> {
    await Promise.all([this.#editor.dispose(), this.#lists.dispose()]);
  }
}

/** Runs a batch. When it is too complex, each value is tried alone, and `instead` answers for those that fail again. */
async function apart<T, U>(
  batch: readonly Subject[],
  run: (batch: readonly Subject[]) => Promise<T[]>,
  instead: (subject: Subject) => U,
): Promise<(T | U)[]> {
  try {
    return await run(batch);
  } catch (error) {
    if (!isFailure(error) || error.code !== 'VALUE_TOO_COMPLEX') throw error;
  }
  if (batch.length === 1) return batch.map(instead);
  const answers: (T | U)[] = [];
  for (const subject of batch) answers.push(...(await apart([subject], run, instead)));
  return answers;
}
