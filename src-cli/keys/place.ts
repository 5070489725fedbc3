import { statSync } from 'node:fs';
import { fromText } from '@shared/bytes';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

const words = texts.keys;

export interface PrefixPlace {
  readonly kind: 'prefix';
  /** A saved connection or a local cluster; null for the cluster of the command's options. */
  readonly cluster: string | null;
  readonly prefix: Uint8Array;
  readonly revision?: string;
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

/** Reads `[CLUSTER:]PREFIX[@REVISION]` or a file's name. Refuses a prefix that is also the name of a file. */
export function readPlace(typed: string, isFile = existsAsFile): Place {
  if (typed.startsWith('file:')) return { kind: 'file', path: typed.slice('file:'.length) };
  const [, cluster, prefix = '', revision] = /^(?:([^/:]*):)?(.*?)(?:@(\d+))?$/s.exec(typed) ?? [];
  if (LOOKS_LIKE_PATH.test(typed) || (cluster === undefined && EXTENSION.test(typed)))
    return { kind: 'file', path: typed };
  if (cluster === undefined && isFile(typed))
    throw new CommandError('USAGE', words.ambiguous(typed), words.ambiguousNext(typed));
  return { ...prefixPlace(prefix, revision), cluster: cluster || null };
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
