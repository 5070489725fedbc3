import { randomBytes } from 'node:crypto';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { LogLine, Recording } from '@shared/contract/timeline';
import { Failure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { assertFolderIsOurs } from '../base/files/own-folder';
import { type Disposable, toDisposable } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import { eachInSlices } from '../base/scheduling/slices';
import { PRIVATE_FOLDER } from '../base/files/modes';
import { type Held, RefCounted } from '../base/ref-counted';
import { orCancelled } from '../etcd/signals';
import { Entry } from '../logs/entry';
import type { LineSource } from '../logs/view';
import { type Content, lineOf, readHead, readRecording, writeRecording } from './files/recording-file';
import type { UploadedFile } from './files/upload';
import { importedContent, timelineOf } from './replay';
import type { Run, Timelines } from './timelines';

const EXTENSION = '.quorate';
/** A window that reloads finds its recording still open. Milliseconds. */
const LINGER_MS = 10_000;

/** The recordings in the data folder: a file each, whose name is its ID. */
export class Recordings implements Disposable {
  readonly #folder: string;
  readonly #timelines: Pick<Timelines, 'hold'>;
  readonly #all = new LiveValue<Recording[]>([]);
  readonly #open = new Map<string, RefCounted<Disposable & { readonly run: Promise<Run> }>>();

  constructor(folder: string, timelines: Pick<Timelines, 'hold'>) {
    this.#folder = folder;
    this.#timelines = timelines;
  }

  /** Reads the folder again. Files that are no recordings of this version are left out, and left alone. */
  async list(): Promise<Live<Recording[]>> {
    const names = await readdir(this.#folder).catch(() => []);
    const found: Recording[] = [];
    for (const id of names
      .filter((name) => name.endsWith(EXTENSION))
      .sort()
      .reverse()) {
      const path = join(this.#folder, id);
      const head = await readHead(path).catch(() => null);
      if (head) found.push({ id, path, ...head });
    }
    this.#all.value = found;
    return this.#all;
  }

  /** Throws NOT_FOUND, and as `fileFailure`. */
  async save(connection: ConnectionRef, name: string): Promise<Recording> {
    const run = await this.#timelines.hold(connection);
    await run.dispose();
    const { timeline, logs } = run.value;
    const { moments, clients, end } = timeline;
    const head = { recording: name, origin: { kind: connection.kind }, from: moments[0]?.at ?? end, to: end };
    const lines: LogLine[] = [];
    const content = {
      head,
      moments: [...moments],
      samples: [...clients.samples],
      outages: [...clients.outages],
      lines,
    };
    await eachInSlices(undefined, logs.flatMap(entriesOf), ({ row, order }) =>
      lines.push(lineOf(row, row.node, order)),
    );
    return this.#write(content);
  }

  /** See the contract. */
  async import(files: readonly UploadedFile[], signal?: AbortSignal): Promise<Recording> {
    return this.#write(await importedContent(files, signal));
  }

  /** Throws NOT_FOUND, CANCELLED, and as `readRecording`. */
  async hold(id: string, signal?: AbortSignal): Promise<Held<Run>> {
    const path = await this.#pathOf(id);
    const load = () => {
      const abort = new AbortController();
      return { run: runOf(path, abort.signal), dispose: () => abort.abort() };
    };
    const shared = this.#open.get(id) ?? new RefCounted(load, LINGER_MS);
    this.#open.set(id, shared);
    const held = shared.hold();
    try {
      return { ...held, value: await orCancelled(held.value.run, signal, 'read') };
    } catch (error) {
      await held.dispose();
      throw error;
    }
  }

  /** Throws NOT_FOUND, and as `fileFailure`. */
  async remove(id: string): Promise<void> {
    const path = await this.#pathOf(id);
    assertFolderIsOurs(path);
    await withFileFailures(path, 'delete', () => rm(path));
    await this.list();
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#open.values()].map((shared) => shared.dispose()));
  }

  async #pathOf(id: string): Promise<string> {
    const found = (await this.list()).value.find((each) => each.id === id);
    if (!found) throw new Failure('NOT_FOUND', { what: 'recording', name: id });
    return found.path;
  }

  async #write(content: Content): Promise<Recording> {
    // Names sort by time, and Windows allows no colon in them.
    const id = `${new Date().toISOString().replaceAll(':', '-')}-${randomBytes(2).toString('hex')}${EXTENSION}`;
    const path = join(this.#folder, id);
    assertFolderIsOurs(path);
    await withFileFailures(this.#folder, 'create', () =>
      mkdir(this.#folder, { recursive: true, mode: PRIVATE_FOLDER }),
    );
    await writeRecording(path, content);
    await this.list();
    return { id, path, ...content.head };
  }
}

function entriesOf(log: LineSource): readonly Entry[] {
  return Array.from(
    { length: log.next - log.first },
    (_, index) => log.entry(log.first + index) ?? [],
  ).flat();
}

async function runOf(path: string, signal: AbortSignal): Promise<Run> {
  const content = await readRecording(path, signal);
  const timeline = await timelineOf(content, signal);
  const { lines } = content;
  const entry = (seq: number) => {
    const line = lines[seq];
    return (
      line &&
      new Entry(
        { seq, node: line.node, at: null, level: line.level, message: line.text, fields: [], caller: null },
        line.at,
      )
    );
  };
  const onChange = () => toDisposable(() => undefined);
  return { timeline, logs: [{ node: '', first: 0, next: lines.length, dropped: 0, entry, onChange }] };
}
