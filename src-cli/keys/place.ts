import { statSync } from 'node:fs';
import { fromText } from '@shared/bytes';
import { isSnapshotName } from '@shared/etcd/snapshot-name';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

const words = texts.keys;

export interface PrefixPlace {
  readonly kind: 'prefix';
  /** A saved connection or a local cluster; null for the cluster of the command's options. */
  readonly cluster: string | null;
  readonly prefix: Uint8Array;
  readonly revision?: string;
  /** The path of a snapshot file that has the keys, in place of a cluster. */
  readonly snapshot?: string;
}

interface FilePlace {
  readonly kind: 'file';
  /** As typed; `-` is standard input or output. */
  readonly path: string;
}

/** Where keys are, as the command line says it. */
type Place = PrefixPlace | FilePlace;

const LOOKS_LIKE_PATH = /^(?:-$|\.\.?[/\\]|[a-z]:\\(?!x[\da-f]{2}))/i;
const EXTENSION = /\.(?:jsonl?|ya?ml|csv|env|properties|ewkv|txt|sh)$/i;
const IN_SNAPSHOT = /^(.+?\.db):(.*)$/is;

/** Reads `[CLUSTER:]PREFIX[@REVISION]`, `SNAPSHOT.db:PREFIX[@REVISION]` or a file's name. Refuses a prefix that is also the name of a file. */
export function readPlace(typed: string, isFile = existsAsFile): Place {
  if (typed.startsWith('file:')) return { kind: 'file', path: typed.slice('file:'.length) };
  const [, snapshot, inside] = IN_SNAPSHOT.exec(typed) ?? [];
  if (snapshot !== undefined && isFile(snapshot)) {
    const [, prefix = '', revision] = /^(.*?)(?:@(\d+))?$/s.exec(inside ?? '') ?? [];
    return { ...prefixPlace(prefix, revision), snapshot };
  }
  const [, cluster, prefix = '', revision] = /^(?:([^/:]*):)?(.*?)(?:@(\d+))?$/s.exec(typed) ?? [];
  if (LOOKS_LIKE_PATH.test(typed) || (cluster === undefined && EXTENSION.test(typed)))
    return { kind: 'file', path: typed };
  if (cluster === undefined && isSnapshotName(typed) && isFile(typed)) throw snapshotAsFile(typed);
  if (cluster === undefined && isFile(typed))
    throw new CommandError('USAGE', words.ambiguous(typed), words.ambiguousNext(typed));
  return { ...prefixPlace(prefix, revision), cluster: cluster || null };
}

/** What `export` reads: a prefix as typed, or a snapshot file with or without one. */
export function exportedPlace(typed: string, revision?: string): PrefixPlace {
  const [, snapshot = typed, inside = ''] = IN_SNAPSHOT.exec(typed) ?? [];
  if (!isSnapshotName(snapshot) || !existsAsFile(snapshot)) return prefixPlace(typed, revision);
  return { ...prefixPlace(inside, revision), snapshot };
}

/** The refusal of a snapshot where a file of keys is expected. */
export function snapshotAsFile(name: string): CommandError {
  return new CommandError('USAGE', words.isSnapshot(name), words.isSnapshotNext(name));
}

/** A prefix in the cluster of the command's options. */
export function prefixPlace(prefix: string, revision?: string): PrefixPlace {
  const place = { kind: 'prefix', cluster: null, prefix: readPrefix(prefix) } as const;
  if (revision === undefined) return place;
  if (!/^[1-9]\d{0,17}$/.test(revision))
    throw new CommandError('USAGE', words.badRevision(revision), words.badRevisionNext);
  return { ...place, revision };
}

export function readPrefix(typed: string): Uint8Array {
  const read = fromText(typed);
  if (!read.ok) throw new CommandError('USAGE', words.badEscape(read.found), words.badEscapeNext);
  return read.bytes;
}

function existsAsFile(path: string): boolean {
  try {
    return !statSync(path).isDirectory();
  } catch {
    return false;
  }
}
