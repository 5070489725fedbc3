import {
  create,
  type DescMessage,
  type DescMethod,
  type MessageInitShape,
  type MessageShape,
  toBinary,
} from '@bufbuild/protobuf';
import { Auth } from '../../../etcd/gen/auth_pb';
import { Cluster } from '../../../etcd/gen/cluster_pb';
import { Election } from '../../../etcd/gen/election_pb';
import { KV } from '../../../etcd/gen/kv_pb';
import { Lease } from '../../../etcd/gen/lease_pb';
import { Lock } from '../../../etcd/gen/lock_pb';
import { Maintenance } from '../../../etcd/gen/maintenance_pb';
import { Watch } from '../../../etcd/gen/watch_pb';
import { writes } from '../../../etcd/rpcs';
import type { GrpcServer } from '../../../etcd/server/grpc-server';
import type { Database } from '../store/database';
import type { Store } from '../store/store';
import { headerOf } from './header';
import { answerRange } from './range';
import { refusal } from './refusals';
import { answerTxn } from './txn';
import { WatchStream } from './watch';

const SERVICES = [KV, Lease, Cluster, Maintenance, Auth, Election, Lock];

/** Makes a server answer etcd's reads from a database, and refuse every write. It has no users, and no alarms. */
export function serveDatabase(server: GrpcServer, database: Database): void {
  const { id, leases, store, appliedIndex } = database;
  const header = headerOf(database);
  const size = BigInt(database.size);
  let leased: Map<bigint, number[]> | undefined;

  function answer<Input extends DescMessage, Output extends DescMessage>(
    method: DescMethod & { readonly input: Input; readonly output: Output },
    read: (request: MessageShape<Input>) => MessageInitShape<Output>,
  ): void {
    server.unary<Input>(method, (request) => {
      if (writes(method, request)) throw refusal('write');
      return toBinary<Output>(method.output, create<Output>(method.output, read(request)));
    });
  }

  server.unary(KV.method.range, (request) => answerRange(database, request));
  server.unary(KV.method.txn, (request) => answerTxn(database, request));
  server.stream(Watch.method.watch, () => {
    const stream = new WatchStream(database);
    return (request) => stream.answer(request);
  });
  answer(Lease.method.leaseLeases, () => ({ header, leases: [...leases.keys()].map((ID) => ({ ID })) }));
  answer(Lease.method.leaseTimeToLive, ({ ID, keys }) => {
    const lease = leases.get(ID);
    if (!lease) return { header, ID, TTL: -1n };
    const puts = keys ? ((leased ??= putsByLease(store)).get(ID) ?? []) : [];
    return {
      header,
      ID,
      TTL: lease.ttl,
      grantedTTL: lease.grantedTtl,
      keys: puts.map((put) => store.changes.key(put)),
    };
  });
  answer(Cluster.method.memberList, () => ({ header, members: [{ ID: id, name: 'snapshot' }] }));
  answer(Maintenance.method.status, () => ({
    header,
    version: database.version ?? '',
    dbSize: size,
    dbSizeInUse: size,
    leader: id,
    raftTerm: header.raftTerm,
    raftIndex: appliedIndex,
    raftAppliedIndex: appliedIndex,
  }));
  answer(Maintenance.method.alarm, () => ({ header }));
  answer(Auth.method.authStatus, () => ({ header }));
  answer(Auth.method.userList, () => ({ header }));
  answer(Auth.method.roleList, () => ({ header }));
  server.unary(Auth.method.authenticate, refusing('authOff'));
  for (const method of SERVICES.flatMap(({ methods }) => methods))
    if (writes(method, null)) server.unary(method, refusing('write'));
}

function refusing(kind: Parameters<typeof refusal>[0]) {
  return (): never => {
    throw refusal(kind);
  };
}

function putsByLease(store: Store): Map<bigint, number[]> {
  const byLease = new Map<bigint, number[]>();
  for (const put of store.listing(store.revision)) {
    const lease = store.changes.figure(put, 'lease');
    if (lease === 0n) continue;
    const puts = byLease.get(lease) ?? [];
    puts.push(put);
    byLease.set(lease, puts);
  }
  return byLease;
}
