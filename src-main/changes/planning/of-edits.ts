import type { Edit, PlanRequest } from '@shared/contract/changes';
import { signedLeaseId } from '@shared/lease-id';
import type { Entry } from '../../base/bytes/entry';
import { Failure } from '../../base/failure';
import { readEach } from '../../etcd/calls/value-pages';
import { expectedClusterOf } from '../../etcd/expected-cluster';
import { openLookup, readKey, withEntries } from '../cluster/lookup';
import type { Target } from '../cluster/target';
import { KeySpan } from '../rows/key-span';
import { nameOf, previousOf } from '../rows/row';
import type { Wanted } from './draft';
import type { Planned, Planning } from './planner';

/** Edits whose earlier values are in memory at once. */
const PART = 64;

/** Plans listed edits. */
export async function planEdits(
  request: PlanRequest & { kind: 'edit' },
  planning: Planning,
): Promise<Planned> {
  const { opened, signal } = planning;
  const edits = [...new Map(request.edits.map((edit) => [nameOf(edit.key), edit])).values()];
  edits.sort((some, other) => Buffer.compare(some.key, other.key));
  if (edits[0]?.key.length === 0) throw new Failure('KEY_EMPTY', {});
  const keys = new KeySpan();
  for (const { key } of edits) keys.add(key);
  const target = planning.targetOf(request.connection, expectedClusterOf(request));
  const draft = planning.draftFor(target);
  draft.total = edits.length;
  const lookup = opened.add(await openLookup(target, keys, signal));
  for (let start = 0; start < edits.length; start += PART)
    for await (const found of withEntries(lookup, edits.slice(start, start + PART), ({ key }) => key))
      await draft.add(await readEach(found, ([edit, now]) => wantedBy(edit, now, target, signal)));
  return { kind: request.as ?? 'edit', target, draft };
}

async function wantedBy(
  { key, value, lease, modRevision }: Edit,
  now: Entry | null,
  target: Target,
  signal: AbortSignal,
) {
  const content =
    value instanceof Uint8Array
      ? { value, lease: now?.lease ?? 0n }
      : value && (await readKey(target, key, BigInt(value.revision), { signal })).result;
  const chosen = lease === undefined ? content?.lease : lease && signedLeaseId(lease);
  const result: Wanted = {
    key,
    before: previousOf(now),
    after: content && { value: content.value, lease: chosen || 0n },
    from: null,
    collision:
      modRevision !== undefined && BigInt(modRevision) !== (now?.modRevision ?? 0n) ? 'changed' : null,
  };
  return { result, bytes: content?.value.length ?? 0 };
}
