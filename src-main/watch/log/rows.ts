import { MAX_PATH } from '@shared/contract/keys';
import { type CutBytes, ROW_BYTES, type WatchEvent, type WatchRow } from '@shared/contract/watch';
import { type KeyChangeKind, keyChanges } from '@shared/contract/watch-rules';
import { Failure } from '../../base/failure';
import { valueForWindow } from '../../base/bytes/value-for-window';
import { maskedStart } from '../../base/secrets/verdict';
import { hexId } from '../../etcd/ids';
import { place } from './event-chunk';
import type { Entry } from './event-log';

/** A row for a window, with as much of keys and values as a row shows. Secrets are masked. */
export function rowOf(seq: number, { chunk, index, marker }: Entry): WatchRow {
  const at = new Date(chunk.at(index)).toISOString();
  if (marker) return { kind: 'marker', seq, at, marker };
  const change = changeAt(chunk.what(index));
  return {
    kind: 'event',
    seq,
    at,
    revision: chunk.revision(index).toString(),
    change,
    key: cut(chunk.key(index)),
    value: change === 'deleted' ? null : cutValue(chunk.key(index), chunk.value(index)),
    previous:
      chunk.previousRevision(index) === null ? null : cutValue(chunk.key(index), chunk.previous(index)),
    lease: leaseText(chunk.lease(index)),
  };
}

/** An event with all its data; null for a marker. VALUE_TOO_LARGE, KEY_TOO_LONG. */
export function eventOf(seq: number, { chunk, index, marker }: Entry): WatchEvent | null {
  if (marker) return null;
  const key = chunk.key(index);
  if (key.length > MAX_PATH) throw new Failure('KEY_TOO_LONG', { limitKib: MAX_PATH / 1024 });
  const change = changeAt(chunk.what(index));
  const previousRevision = chunk.previousRevision(index);
  return {
    seq,
    at: new Date(chunk.at(index)).toISOString(),
    revision: chunk.revision(index).toString(),
    change,
    key: copy(key),
    value: change === 'deleted' ? null : valueForWindow(chunk.value(index)),
    createRevision: known(chunk.createRevision(index)),
    version: known(chunk.version(index)),
    lease: leaseText(chunk.lease(index)),
    previous:
      previousRevision === null
        ? null
        : { value: valueForWindow(chunk.previous(index)), revision: previousRevision.toString() },
  };
}

/** The kind of change that a place of a chunk holds. */
export function changeAt(what: number): KeyChangeKind {
  return keyChanges.find((change) => place[change] === what) ?? 'modified';
}

/** A copy of as many bytes as a row shows. */
export function cut(bytes: Uint8Array): CutBytes {
  return { bytes: copy(bytes.subarray(0, ROW_BYTES)), size: bytes.length };
}

/** As `cut`, after the secrets are masked. The size is then that of the masked text. */
function cutValue(key: Uint8Array, value: Uint8Array): CutBytes {
  const masked = maskedStart(key, value);
  return cut(masked === null ? value : Buffer.from(masked));
}

/** A plain copy, since the result may outlive the chunk. */
function copy(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}

function known(revision: bigint): string | null {
  return revision === 0n ? null : revision.toString();
}

function leaseText(lease: bigint): string | null {
  return lease === 0n ? null : hexId(lease);
}
