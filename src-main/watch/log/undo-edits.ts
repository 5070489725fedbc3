import { MAX_LISTED } from '@shared/contract/history';
import type { UndoEdits, WatchInfo } from '@shared/contract/watch';
import { hexId } from '../../etcd/ids';
import type { Entry, EventLog } from './event-log';
import { changeAt } from './rows';

/** Of the previous values that are sent to a window together. */
const MAX_BYTES = 8 * 2 ** 20;

/** See `undoEdits` of the contract. */
export function undoEditsOf(
  log: EventLog,
  info: Pick<WatchInfo, 'range' | 'options' | 'revision' | 'gap'>,
  seq: number,
): UndoEdits | null {
  const revisionAt = (at: number) => {
    const entry = log.entry(at);
    return entry && !entry.marker ? entry.chunk.revision(entry.index) : null;
  };
  const revision = revisionAt(seq);
  if (revision === null) return null;
  let [first, end] = [seq, seq];
  while (revisionAt(first - 1) === revision) first--;
  while (revisionAt(end) === revision) end++;

  const edits: UndoEdits['edits'] = [];
  for (let [at, bytes] = [first, 0]; at < end && edits.length < MAX_LISTED; at++) {
    const entry = log.entry(at);
    const edit = entry && undoOf(entry);
    if (!edit) continue;
    bytes += edit.key.length + (edit.value?.length ?? 0);
    if (bytes > MAX_BYTES) break;
    edits.push(edit);
  }
  const seesAll = info.range.kind === 'all' && info.options.types === 'all';
  const hasAll = first > log.first && BigInt(info.revision) >= revision && info.gap !== 'uncertain';
  return { edits, leftOut: end - first - edits.length, isWhole: seesAll && hasAll };
}

/** null when the previous value is not known. */
function undoOf({ chunk, index }: Entry): UndoEdits['edits'][number] | null {
  const change = changeAt(chunk.what(index));
  const [key, modRevision] = [new Uint8Array(chunk.key(index)), String(chunk.revision(index))];
  if (change === 'created') return { key, value: null, modRevision };
  if (chunk.previousRevision(index) === null) return null;
  const [value, lease] = [new Uint8Array(chunk.previous(index)), chunk.lease(index)];
  if (change === 'modified') return { key, value, modRevision };
  return { key, value, modRevision: '0', lease: lease === 0n ? null : hexId(lease) };
}
