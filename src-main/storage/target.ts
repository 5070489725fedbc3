import type { EtcdctlCommand } from '../base/etcdctl/recorder';
import type { EtcdClient } from '../etcd/client/client';
import type { MembersSource } from '../members/source';

/** The cluster that a job maintains. */
export interface Target {
  readonly client: EtcdClient;
  readonly members: MembersSource;
  /** Runs a call, and adds its command to the etcdctl log. */
  readonly recorded: <T>(command: EtcdctlCommand, run: () => Promise<T>) => Promise<T>;
}
