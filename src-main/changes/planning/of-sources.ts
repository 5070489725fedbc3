import { bytesEqual, startsWith, toText } from '@shared/bytes';
import { presentOf } from '@shared/contract/base/connection-ref';
import type { PlanRequest } from '@shared/contract/changes';
import type { ConnectionSource } from '@shared/contract/sources';
import { signedLeaseId } from '@shared/lease-id';
import { leaseTimeToLive } from '../../etcd/calls/lease';
import { expectedClusterOf } from '../../etcd/expected-cluster';
import { isWithin } from '../../etcd/ranges';
import type { OpenConnection, OpenSource } from '../../sources/source';
import { openLookup } from '../cluster/lookup';
import type { Target } from '../cluster/target';
import type { Origin } from '../journal/entry';
import { previousOf } from '../rows/row';
import type { Wanted } from './draft';
import { movedSelection } from './moved-selection';
import { lookedUp, merged, type Pair, renaming } from './pairs';
import type { Planned, Planning } from './planner';

type Request<Kind> = PlanRequest & { readonly kind: Kind };

/** Deletes the keys of a source, or gives them a lease. */
export async function planInPlace(
  request: Request<'delete' | 'lease'>,
  planning: Planning,
): Promise<Planned> {
  const { source, target } = await openOwn(request.source, planning);
  const lease = request.kind === 'lease' && request.lease !== null ? signedLeaseId(request.lease) : 0n;
  if (lease !== 0n) await leaseTimeToLive(target.client, lease, { signal: planning.signal });
  const draft = planning.draftFor(target);
  draft.total = source.count;
  for await (const page of source.pages(planning))
    await draft.add(
      page.map((entry) => ({
        key: entry.key,
        before: previousOf(entry),
        after: request.kind === 'lease' ? { value: entry.value, lease } : null,
        from: null,
      })),
    );
  return { kind: request.kind, target, draft, ...factsOf(source) };
}

export async function planMove(request: Request<'move'>, planning: Planning): Promise<Planned> {
  const { source, target } = await openOwn(request.source, planning);
  const draft = planning.draftFor(target);
  [draft.total, draft.fromPrefix] = [source.count, source.prefix];
  const stays = bytesEqual(source.prefix, request.to);
  for await (const pairs of await pairsOf(source, target, request.to, planning))
    await draft.add(
      pairs.map(({ key, source: moved, target: there }) => ({
        key,
        before: previousOf(stays ? moved : there),
        after: moved,
        from: moved && !stays ? { key: moved.key, before: previousOf(moved), after: null } : null,
        collision: there && 'occupied',
      })),
    );
  return {
    kind: 'move',
    target,
    draft,
    origin: originOf(request.source, request.to, source),
    ...factsOf(source),
  };
}

export async function planCopy(request: Request<'copy'>, planning: Planning): Promise<Planned> {
  const { prefix, connection } = request.target;
  const source = planning.opened.add(await planning.sources.open(request.source, planning.signal));
  const target = planning.targetOf(connection);
  const draft = planning.draftFor(target);
  draft.total = source.count;
  // Otherwise a second run would copy the copies.
  const isInside =
    planning.targetOf(presentOf(request.source.connection)).client === target.client &&
    !request.source.selection &&
    prefix.length > source.prefix.length;
  let foreignLeases = 0;
  for await (const pairs of await pairsOf(source, target, prefix, planning)) {
    const keepsLeases = request.keepLeases && isSameCluster(source, target);
    const wanted: Wanted[] = [];
    for (const { key, source: original, target: there } of pairs) {
      if (!original || (isInside && startsWith(original.key, prefix))) continue;
      const isEqual = there !== null && bytesEqual(there.value, original.value);
      if (request.keepLeases && !keepsLeases && !isEqual && original.lease !== 0n) foreignLeases++;
      const after = isEqual ? there : { value: original.value, lease: keepsLeases ? original.lease : 0n };
      wanted.push({ key, before: previousOf(there), after, from: null, collision: there && 'occupied' });
    }
    await draft.add(wanted);
  }
  return {
    kind: 'copy',
    target,
    draft,
    foreignLeases,
    origin: originOf(request.source, prefix, source),
    ...factsOf(source),
  };
}

/** Makes a target equal to a source. */
export async function planSync(
  request: Request<'import' | 'compare' | 'restore'>,
  planning: Planning,
): Promise<Planned> {
  const { sources, opened, signal } = planning;
  const { prefix, connection } = request.target;
  const source = opened.add(await sources.open(request.source, signal));
  const target = planning.targetOf(connection);
  const draft = planning.draftFor(target);
  const picked = request.source.kind === 'connection' ? request.source.selection : undefined;
  const selection = picked && movedSelection(picked, source.prefix, prefix);
  let pages: AsyncIterable<Pair[]>;
  let { isPartial } = factsOf(source);
  if (request.remove && selection !== null) {
    const present = opened.add(
      await sources.open({ kind: 'connection', connection, prefix, selection }, signal),
    );
    target.noteRead(present.revision);
    isPartial ||= present.isPartial;
    pages = merged(source.pages(planning), renaming(source.prefix, prefix), present.pages(planning));
  } else {
    draft.total = source.count;
    pages = await pairsOf(source, target, prefix, planning);
  }
  // A key that the user may not read in the source is not known to be absent there.
  const isKnown = ({ key, source: entry }: Pair) => {
    if (entry || source.kind === 'file' || !source.isPartial) return true;
    const original = Buffer.concat([source.prefix, key.subarray(prefix.length)]);
    return source.ranges.some((range) => isWithin(original, range.key, range.rangeEnd));
  };
  for await (const pairs of pages) {
    const withLeases = request.kind === 'restore' && isSameCluster(source, target);
    await draft.add(pairs.filter(isKnown).map((pair) => equalling(pair, withLeases)));
  }
  return { kind: request.kind, target, draft, ...factsOf(source), isPartial };
}

/** Compares two sources, neither of which is written. */
export async function planDiff(request: Request<'diff'>, planning: Planning): Promise<Planned> {
  const { sources, opened, signal } = planning;
  const before = opened.add(await sources.open(request.before, signal));
  const after = opened.add(await sources.open(request.after, signal));
  const draft = planning.draftFor(null);
  const rename = renaming(after.prefix, before.prefix);
  for await (const pairs of merged(after.pages(planning), rename, before.pages(planning)))
    await draft.add(pairs.map((pair) => equalling(pair, false)));
  const isPartial = factsOf(before).isPartial || factsOf(after).isPartial;
  return { kind: 'compare', target: null, draft, ...factsOf(after), isPartial };
}

function equalling({ key, source, target }: Pair, withLeases: boolean): Wanted {
  const after = source && { value: source.value, lease: withLeases ? source.lease : (target?.lease ?? 0n) };
  return { key, before: previousOf(target), after, from: null };
}

/** Opens a source whose own keys are written. */
async function openOwn(asked: ConnectionSource, { sources, opened, signal, targetOf }: Planning) {
  const source = opened.add(await sources.open(asked, signal));
  const { readFrom, revision } = source;
  return { source, target: targetOf(asked.connection, { ...expectedClusterOf(readFrom), revision }) };
}

async function pairsOf(source: OpenSource, target: Target, prefix: Uint8Array, { opened, signal }: Planning) {
  const lookup = opened.add(
    await openLookup(target, { prefix, count: source.count, isSorted: true }, signal),
  );
  return lookedUp(source.pages({ signal }), renaming(source.prefix, prefix), lookup);
}

/** Known only once the target has been read. */
function isSameCluster(source: OpenSource, target: Target): boolean {
  return (
    source.kind === 'connection' && expectedClusterOf(source.readFrom).clusterId === target.expected.clusterId
  );
}

function factsOf(source: OpenSource) {
  return source.kind === 'connection'
    ? { sourceRevision: source.revision, isPartial: source.isPartial }
    : { sourceRevision: null, isPartial: false };
}

function originOf(
  { connection, prefix }: ConnectionSource,
  to: Uint8Array,
  { isPartial }: OpenConnection,
): Origin {
  return { connection: presentOf(connection), from: toText(prefix), to: toText(to), isPartial };
}
