import { resolve } from 'node:path';
import { startsWith, toText } from '@shared/bytes';
import { configFormats, importFormats } from '@shared/contract/key-formats';
import type { ConnectionSource, FileSource, KeyFile } from '@shared/contract/sources';
import { isSnapshotName } from '@shared/etcd/snapshot-name';
import type { EngineClient } from '../../src-main/control/client';
import { refuseStopped } from '../clusters/choose-cluster';
import type { ConnectionOptions } from '../clusters/connection-options';
import type { Reach } from '../clusters/with-connection';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { type PrefixPlace, readPrefix, snapshotAsFile } from './place';

const words = texts.keys;

export const SLASH = 0x2f;

/** The options of a command that reads or writes a file. */
export interface FileOptions extends ConnectionOptions {
  readonly format?: string;
  readonly separator?: string;
  readonly from?: string;
}

/** A prefix of a connection, and what the user calls it. */
interface Named {
  readonly source: ConnectionSource;
  readonly name: string;
}

/** The keys that a command reads. A snapshot stays open as long as the command is connected. */
export async function readSource(
  engine: EngineClient,
  reach: Reach,
  place: PrefixPlace,
  { output, signal }: Invocation,
): Promise<ConnectionSource> {
  const { snapshot, prefix, revision } = place;
  if (snapshot === undefined) return (await connectionSource(reach, place)).source;
  output.progress(words.reading(snapshot));
  const held = await (await engine.snapshots.hold({ path: resolve(snapshot) }, { signal })).next();
  if (held.done) throw new Error('The snapshot was closed before it opened.');
  return { kind: 'connection', connection: held.value, prefix, ...(revision && { revision }) };
}

/** A prefix of a running cluster. */
export async function connectionSource(
  reach: Reach,
  { cluster, prefix, revision, snapshot }: PrefixPlace,
): Promise<Named> {
  if (snapshot !== undefined) throw new CommandError('USAGE', words.snapshotTarget(snapshot));
  const { connection, choice } = await reach(cluster);
  if (choice.cluster) refuseStopped(choice.cluster);
  return {
    source: { kind: 'connection', connection, prefix, ...(revision && { revision }) },
    name: words.place(choice.name, toText(prefix)),
  };
}

/** The format that `--format` names; undefined without that option. */
export function formatAmong<T extends string>(formats: readonly T[], { format }: FileOptions): T | undefined {
  const found = formats.find((each) => each === format);
  if (format !== undefined && !found)
    throw new CommandError('USAGE', words.badFormat(format), words.formats(formats));
  return found;
}

export function formatOptionsOf({ separator }: FileOptions) {
  return separator === undefined ? {} : { options: { separator } };
}

/** A file in its format: the keys that `--from` names, or else all. */
export async function fileSource(
  engine: EngineClient,
  file: KeyFile,
  { options, output, signal }: Invocation<FileOptions>,
): Promise<FileSource> {
  output.progress(words.reading(file.name));
  const format =
    formatAmong(importFormats, options) ?? (await engine.sources.recognise({ file }, { signal })).format;
  if (!format && isSnapshotName(file.name)) throw snapshotAsFile(file.name);
  if (!format)
    throw new CommandError('FORMAT_UNKNOWN', words.unrecognised(file.name), words.formats(importFormats));
  return { kind: 'file', file, format, prefix: readPrefix(options.from ?? ''), ...formatOptionsOf(options) };
}

/**
 * A file whose keys line up with those of the prefix `other`. It stands for `--from`, or for the prefix that was exported, or for itself when
 * all keys have it. Other keys go under it if they are just names. Whole keys from elsewhere need `--from`.
 */
export async function alignedFile(
  engine: EngineClient,
  file: KeyFile,
  other: Uint8Array,
  invocation: Invocation<FileOptions & { readonly prune?: boolean }>,
): Promise<FileSource> {
  const source = await fileSource(engine, file, invocation);
  const { from, prune } = invocation.options;
  if (from !== undefined) return source;
  const { prefix, common, first } = await engine.sources.inspect({ source }, { signal: invocation.signal });
  if (!prefix?.length && startsWith(common, other)) return { ...source, prefix: other };
  if (prefix) return { ...source, prefix };
  const isAbsolute = first.some(([byte]) => byte === SLASH);
  if (!isAbsolute && (!prune || configFormats.includes(source.format))) return source;
  const folder = toText(common.subarray(0, common.lastIndexOf(SLASH) + 1));
  throw new CommandError('USAGE', words.fromWhere(file.name, toText(other)), words.fromNext(folder));
}
