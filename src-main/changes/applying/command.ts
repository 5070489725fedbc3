import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import { operation, quoted } from '../../base/etcdctl/txn-text';
import type { KeyWrite } from '../rows/row';
import type { Rows } from '../rows/rows';
import { writesIn } from './guarded';

/** What one line of the log shows. Quoting takes about a second for each megabyte. */
const SHOWN = { operations: 128, bytes: 32 * 1024 };

/** The guarded `etcdctl txn` that writes the rows, or the first of them: etcdctl has neither batches nor nesting. */
export function commandOf(rows: Rows): EtcdctlCommand {
  let [count, operations, bytes] = [0, 0, 0];
  for (; count < rows.length; count++) {
    operations += rows.is(count, 'moves') ? 2 : 1;
    bytes += rows.weightAt(count);
    if (operations > SHOWN.operations || bytes > SHOWN.bytes) break;
  }
  const writes = writesIn(
    rows,
    Uint32Array.from({ length: count }, (_, index) => index),
  );
  const guards = writes.map(({ key, before }) => `mod(${quoted(key)}) = "${before?.modRevision ?? 0n}"\n`);
  const stdin = `${guards.join('')}\n${writes.map((write) => `${lineOf(write)}\n`).join('')}\n\n`;
  return { words: ['txn'], stdin, ...(count < rows.length && { caveat: 'firstKeys' }) };
}

function lineOf({ key, after }: KeyWrite): string {
  if (!after) return operation('del', [], [key]);
  return operation('put', after.lease === 0n ? [] : [`--lease=${after.lease.toString(16)}`], [
    key,
    after.value,
  ]);
}
