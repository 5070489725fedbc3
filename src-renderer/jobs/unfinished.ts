import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Job } from '@shared/contract/jobs';
import { isSameConnection } from '../connection/choice';

/** All keys of a connection, or those with a prefix. A prefix counts in every connection, because two may lead to one cluster. */
export type Keys = ConnectionRef | string;

/** The running jobs that copy or change any of these keys. */
export function runningOn(keys: Keys, jobs: readonly Job[]): readonly Job[] {
  return jobs.filter((job) => job.status.state === 'running' && overlaps(keys, keysOf(job)));
}

/** The copies of these keys that have failed or were cancelled, and that nobody has started again. */
export function incompleteCopiesOf(keys: Keys, jobs: readonly Job[]): readonly Job[] {
  const copies = jobs.filter((job) => job.kind === 'duplicateFolder');
  const latest = new Map(copies.map((job) => [JSON.stringify([job.about, job.source, job.connection]), job]));
  return [...latest.values()].filter(
    ({ about, source = null, status: { state } }) =>
      (state === 'failed' || state === 'cancelled') && overlaps(keys, [source, about.prefix]),
  );
}

function keysOf({ kind, about, connection, source }: Job): readonly (Keys | null)[] {
  if (kind === 'duplicateFolder') return [connection, source ?? null, about.prefix, about.target];
  if (kind === 'removePrefix') return [connection, about.prefix];
  return kind === 'revokeLeases' ? [connection] : [];
}

function overlaps(keys: Keys, others: readonly (Keys | null)[]): boolean {
  return others.some((other) =>
    typeof keys === 'string'
      ? typeof other === 'string' && (other.startsWith(keys) || keys.startsWith(other))
      : typeof other !== 'string' && isSameConnection(other, keys),
  );
}
