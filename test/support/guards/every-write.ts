import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { WorkloadPlan } from '@shared/contract/workload';

/** What the writes work on. All of it exists. */
export interface Targets {
  readonly connection: ConnectionRef;
  readonly memberId: string;
  readonly lease: string;
  readonly plan: string;
  readonly change: string;
  readonly list: string;
}

export const bytes = (text: string) => new TextEncoder().encode(text);

export const workloadPlan: WorkloadPlan = {
  ...{ perSecond: 50, readPercent: 0, keys: 2, valueBytes: 32 },
  ...{ clients: 1, minutes: 1, seed: 1, endpoints: null },
};

/** A valid input for each procedure that writes, by its name. The cluster has the key `/app/a`, the user `ann` and the role `team`. */
export function everyWrite({ connection, memberId, lease, plan, change, list }: Targets) {
  const [key, prefix, value] = [bytes('/app/a'), bytes('/app/'), bytes('new')];
  const guard = { kind: 'none' };
  const folder = { prefix, confirmed: { count: 2, revision: '3' } };
  const peerUrls = ['http://127.0.0.1:1'];
  const [user, role, password] = ['ann', 'team', 'hunter2'];
  const range = { key, rangeEnd: bytes('') };
  const permission = { ...range, access: 'write' };
  const success = [{ kind: 'del', key: prefix, span: { kind: 'prefix' } }];
  const inputs = {
    'keys.put': { key, value, lease: { kind: 'keep' }, guard },
    'keys.remove': { key, guard },
    'keys.removePrefix': folder,
    'keys.removePrefixInBatches': { ...folder, scope: 'all' },
    'keys.writeSubtree': { prefix, changes: [{ key: bytes('/app/b'), value, modRevision: '0' }] },
    'changes.apply': { plan },
    'changes.undo': { change },
    'txn.run': { transaction: { comparisons: [], success, failure: [] }, confirmed: { noUndo: null } },
    'leases.grant': { ttl: 600, id: null },
    'leases.keepAliveOnce': { id: lease },
    'leases.keepAlive': { id: lease },
    'leases.revoke': { id: lease, confirmed: null },
    'leases.revokeMarked': { list },
    'workload.start': { plan: workloadPlan },
    'patterns.start': { pattern: 'lock' },
    'patterns.change': {
      prefix: '/app/',
      clusterId: '1',
      edits: [{ name: 'b', value: '1', modRevision: '0' }],
    },
    'storage.compact': { revision: '1' },
    'storage.defragment': {},
    'members.disarm': { alarm: { memberId, kind: 'nospace' } },
    'members.add': { name: 'n2', peerUrls },
    'members.promote': { memberId },
    'members.remove': { memberId },
    'members.update': { memberId, peerUrls },
    'members.moveLeader': { memberId },
    'access.addUser': { user: 'bob', password, roles: [] },
    'access.deleteUser': { user },
    'access.setPassword': { user, password },
    'access.grantRole': { user, role },
    'access.revokeRole': { user, role },
    'access.addRole': { role: 'other' },
    'access.deleteRole': { role },
    'access.grantPermission': { role, permission },
    'access.revokePermission': { role, range },
    'access.addService': { user: 'service', password, permission },
    'access.enableAuth': { rootPassword: password },
    'access.disableAuth': {},
  };
  return new Map(Object.entries(inputs).map(([name, input]) => [name, { connection, ...input }]));
}
