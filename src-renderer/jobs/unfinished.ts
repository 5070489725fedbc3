import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { incompleteCopies, type Job } from '@shared/contract/jobs';
import { isSameConnection } from '../connection/choice';

/** All keys of a connection, or those with a prefix. A prefix counts in every connection, because two may lead to one cluster. */
type ManyKeys = ConnectionRef | string;
export type Keys = ManyKeys | { readonly kind: 'key'; readonly key: string };

/** The running jobs that copy or change any of these keys. */
export function runningOn(keys: Keys, jobs: readonly Job[]): readonly Job[] {
  return jobs.filter((job) => job.status.state === 'running' && overlaps(keys, keysOf(job)));
}

/** The `incompleteCopies` of these keys. */
export function incompleteCopiesOf(keys: Keys, jobs: readonly Job[]): readonly Job[] {
  return incompleteCopies(jobs).filter(({ about, source = null }) =>
    overlaps(keys, [source, about.from ?? null]),
  );
}

function keysOf({ kind, about, connection, source }: Job): readonly (ManyKeys | null)[] {
  if (kind === 'applyChange')
    return [connection, source ?? null, about.from ?? null, about.to ?? about.subject];
  if (kind === 'removePrefix') return [connection, about.prefix];
  return kind === 'revokeLeases' ? [connection] : [];
}

function overlaps(keys: Keys, others: readonly (ManyKeys | null)[]): boolean {
  if (typeof keys !== 'string' && keys.kind === 'key')
    return others.some((other) => typeof other === 'string' && keys.key.startsWith(other));
  return others.some((other) =>
    typeof keys === 'string'
      ? typeof other === 'string' && (other.startsWith(keys) || keys.startsWith(other))
      : typeof other !== 'string' && isSameConnection(other, keys),
  );
}
