import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyPreview, SortColumn } from '@shared/contract/contents';
import { inSlices } from '../../base/scheduling/slices';
import type { KeyValue } from '../../etcd/gen/mvcc_pb';
import { hexId } from '../../etcd/ids';
import type { Values } from '../../values/values';

/** What decodes the values of a connection. */
export interface Decoding {
  readonly values: Pick<Values, 'fields' | 'previews'>;
  readonly connection: ConnectionRef;
  readonly signal: AbortSignal;
}

/** What a list shows of a key, with the given JSON fields. Secrets are masked. */
export async function keyPreviewOf(
  kv: KeyValue,
  paths: readonly string[],
  decoding: Decoding,
): Promise<KeyPreview> {
  const { values, connection, signal } = decoding;
  const [preview = { steps: [], line: '', fact: null }] = await values.previews(connection, [kv], signal);
  const [found] = paths.length > 0 ? await values.fields(connection, [kv], paths, signal) : [];
  const fields = paths.flatMap((path, at) => {
    const field = found?.[at] ?? null;
    return field === null ? [] : [[path, field] as const];
  });
  return {
    preview,
    fields: Object.fromEntries(fields),
    size: kv.value.length,
    modRevision: String(kv.modRevision),
    lease: kv.lease === 0n ? null : hexId(kv.lease),
  };
}

/** Calls `take` with the cell of each key in a column, in slices. Numbers are decimal; an empty cell is null. */
export async function eachCell(
  kvs: readonly KeyValue[],
  column: SortColumn,
  decoding: Decoding,
  take: (key: Uint8Array, cell: string | null) => void,
): Promise<void> {
  const cells = await cellsOf(kvs, column, decoding);
  let at = 0;
  await inSlices(decoding.signal, () => {
    const kv = kvs[at];
    if (kv) take(kv.key, cells[at++] ?? null);
    return at < kvs.length;
  });
}

async function cellsOf(
  kvs: readonly KeyValue[],
  column: SortColumn,
  { values, connection, signal }: Decoding,
): Promise<(string | null)[]> {
  if (column === 'size') return kvs.map(({ value }) => String(value.length));
  if (column === 'revision') return kvs.map(({ modRevision }) => String(modRevision));
  if (column === 'lease')
    return kvs.map(({ lease }) => (lease === 0n ? null : String(BigInt.asUintN(64, lease))));
  if (typeof column === 'object')
    return (await values.fields(connection, kvs, [column.field], signal)).map(([cell = null]) => cell);
  const previews = await values.previews(connection, kvs, signal);
  return previews.map(({ line, fact }) => {
    if (fact?.is !== 'object') return column === 'value' ? line : null;
    if (column === 'value') return `${fact.kind}, ${fact.namespace}`;
    return column === 'object' ? fact.name : fact[column];
  });
}
