import { type ClientDetails, MAX_DETAILS } from '@shared/contract/clients';
import type { ClientRecord } from './client-record';
import { isoTime, keyBytes } from './seen-values';

export function detailsOf(record: ClientRecord, now: number): ClientDetails {
  const connections = firstOf(record.connections.values(), ({ end }) => end?.at);
  const watches = firstOf(record.watches.values(), ({ end }) => end?.at);
  const leases = firstOf(record.distinctLeases(), (lease) =>
    record.isRenewed(lease, now) ? undefined : lease.lastRenewedAt,
  );
  return {
    connections: connections.map(({ id, member, protocol, openedAt, end }) => ({
      id,
      member,
      protocol,
      openedAt: isoTime(openedAt),
      end: end && { ...end, at: isoTime(end.at) },
    })),
    watches: watches.map((watch) => ({
      id: watch.id,
      member: watch.member,
      key: keyBytes(watch.key),
      rangeEnd: keyBytes(watch.rangeEnd),
      startRevision: /^[1-9]/.test(watch.startRevision) ? watch.startRevision : null,
      revision: watch.lastRevision ?? watch.createdRevision,
      requestedAt: isoTime(watch.requestedAt),
      end: watch.end && { ...watch.end, at: isoTime(watch.end.at) },
    })),
    leases: leases.map((lease) => ({
      lease: lease.lease,
      member: lease.member,
      ttl: lease.ttl,
      renewals: lease.renewals,
      lastRenewedAt: isoTime(lease.lastRenewedAt),
      state: lease.revokedAt !== null ? 'revoked' : record.isRenewed(lease, now) ? 'renewed' : 'lapsed',
    })),
    methods: [...record.methods]
      .map(([method, calls]) => ({ method, calls }))
      .sort((one, other) => other.calls - one.calls),
  };
}

/** What is open, then what has ended, latest first. */
function firstOf<T>(items: Iterable<T>, endOf: (item: T) => number | undefined): T[] {
  const rank = (item: T) => endOf(item) ?? Number.MAX_VALUE;
  return [...items].sort((one, other) => rank(other) - rank(one)).slice(0, MAX_DETAILS);
}
