import { flagsFor } from '@shared/etcd/flags';
import type { ClusterRecord } from './record';

/** The record with another etcd, and its flags in that version's words. */
export function recordWith(record: ClusterRecord, etcd: ClusterRecord['etcd']): ClusterRecord {
  const { flags } = flagsFor(record.tuning.extraFlags, etcd.version);
  return { ...record, etcd, tuning: { ...record.tuning, extraFlags: [...flags] } };
}

/** The record as it holds for a node: during a rolling change, some nodes have the new etcd. */
export function recordFor(record: ClusterRecord, node: string): ClusterRecord {
  const { rolling } = record;
  return rolling?.nodes.includes(node) ? recordWith(record, rolling.etcd) : record;
}
