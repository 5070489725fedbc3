import { startsWith, toText } from '@shared/bytes';
import { importFormats } from '@shared/contract/key-formats';
import type { ConnectionSource, FileSource, KeyFile } from '@shared/contract/sources';
import type { EngineClient } from '../../src-main/control/client';
import { refuseStopped } from '../clusters/choose-cluster';
import type { ConnectionOptions } from '../clusters/connection-options';
import type { Reach } from '../clusters/with-connection';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { type PrefixPlace, readPrefix } from './place';

const words = texts.keys;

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

export async function connectionSource(
  reach: Reach,
  { cluster, prefix, revision }: PrefixPlace,
): Promise<Named> {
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
  if (!format)
    throw new CommandError('FORMAT_UNKNOWN', words.unrecognised(file.name), words.formats(importFormats));
  return { kind: 'file', file, format, prefix: readPrefix(options.from ?? ''), ...formatOptionsOf(options) };
}

/**
 * The beginning of a file's keys that stands for the prefix `other`: `--from`, or the prefix that was exported, or `other` itself when
 * all keys have it. null when the keys are just names under it.
 */
export async function prefixOfFile(
  engine: EngineClient,
  source: FileSource,
  other: Uint8Array | null,
  { options, signal }: Invocation<FileOptions>,
): Promise<Uint8Array | null> {
  if (options.from !== undefined) return source.prefix;
  const { prefix, common } = await engine.sources.inspect({ source }, { signal });
  return !prefix?.length && other && startsWith(common, other) ? other : prefix;
}

/** A file whose keys line up with those of the prefix `other`. */
export async function alignedFile(
  engine: EngineClient,
  file: KeyFile,
  other: Uint8Array,
  invocation: Invocation<FileOptions>,
): Promise<FileSource> {
  const source = await fileSource(engine, file, invocation);
  return { ...source, prefix: (await prefixOfFile(engine, source, other, invocation)) ?? source.prefix };
}
