import { isUtf8 } from 'node:buffer';
import { hexId } from '../../etcd/ids';
import type { Entry } from '../log/event-log';
import { changeAt } from '../log/rows';

/**
 * An entry as a line of JSON that loses nothing: 64-bit figures are strings, and bytes that are not UTF-8 are
 * `{ "base64": … }`. What an event does not have is left out.
 */
export function jsonLine({ chunk, index, marker }: Entry): string {
  const at = new Date(chunk.at(index)).toISOString();
  if (marker) return `${JSON.stringify({ at, marker })}\n`;
  const change = changeAt(chunk.what(index));
  const [lease, previousRevision] = [chunk.lease(index), chunk.previousRevision(index)];
  const event = {
    at,
    revision: figure(chunk.revision(index)),
    change,
    key: written(chunk.key(index)),
    value: change === 'deleted' ? undefined : written(chunk.value(index)),
    version: figure(chunk.version(index)),
    createRevision: figure(chunk.createRevision(index)),
    lease: lease === 0n ? undefined : hexId(lease),
    previous: previousRevision === null ? undefined : written(chunk.previous(index)),
    previousRevision: previousRevision?.toString(),
  };
  return `${JSON.stringify(event)}\n`;
}

function written(bytes: Buffer): string | { base64: string } {
  return isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString('base64') };
}

function figure(value: bigint): string | undefined {
  return value === 0n ? undefined : value.toString();
}
