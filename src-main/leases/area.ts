import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { AttachedKey, LeaseRow } from '@shared/contract/leases';
import type { Log } from '../base/log';
import type { Recorder } from '../base/etcdctl/recorder';
import type { ChangeWriter } from '../changes/writer';
import type { Connections } from '../connections/connections';
import { orCancelled } from '../etcd/signals';
import type { Jobs } from '../jobs/jobs';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { ListViews, serveLive } from '../rpc/streams';
import type { LeaseView } from './lease-view';
import { Leases } from './leases';
import { recordRevokedKeys, type Revocation } from './revoked-keys';
import { leaseSource } from './source';

export function leasesRouter(os: Implementer['leases'], leases: Leases) {
  const views = new ListViews<LeaseRow>();
  const attached = new ListViews<AttachedKey>();
  return {
    status: os.status.handler(({ input, signal }) => serveLive(leases.status(input.connection), signal)),
    open: os.open.handler(async ({ input, signal }) =>
      views.open(await whenReady(leases.view(input), signal), signal),
    ),
    rows: os.rows.handler(({ input }) => views.rows(input)),
    look: os.look.handler(({ input }) => leases.look(input.list, input.from, input.to)),
    find: os.find.handler(({ input }) => {
      const row = leases.find(input.list, input.id);
      return row === null ? null : { row };
    }),
    lease: os.lease.handler(({ input: { connection, id }, signal }) =>
      serveLive(leases.lease(connection, id), signal),
    ),
    attached: {
      open: os.attached.open.handler(async ({ input, signal }) =>
        attached.open(await leases.attached(input, signal), signal),
      ),
      rows: os.attached.rows.handler(({ input }) => attached.rows(input)),
    },
    // A write that was sent is not cancelled with its window, because its outcome would then be unknown.
    grant: os.grant.handler(({ input: { connection, ...lease }, signal }) =>
      leases.grant(connection, lease, signal),
    ),
    keepAliveOnce: os.keepAliveOnce.handler(async ({ input: { connection, id } }) => ({
      ttl: await leases.keepAliveOnce(connection, id),
    })),
    keepAlive: os.keepAlive.handler(({ input: { connection, id } }) => leases.keepAlive(connection, id)),
    failedRenewals: os.failedRenewals.handler(({ signal }) => serveLive(leases.failedRenewals, signal)),
    stopKeepAlive: os.stopKeepAlive.handler(({ input: { connection, id } }) =>
      leases.stopKeepAlive(connection, id),
    ),
    countKeys: os.countKeys.handler(async ({ input: { connection, id }, signal }) => ({
      ...((await leases.countKeys(connection, id, { signal })) ?? { keys: null }),
      ...leases.readFrom(connection),
    })),
    revoke: os.revoke.handler(({ input: { connection, id, confirmed, ...from }, signal }) =>
      leases.revoke(connection, id, confirmed, { signal, ...from }),
    ),
    mark: os.mark.handler(({ input }) => leases.mark(input.list)),
    countMarked: os.countMarked.handler(({ input, signal }) => leases.countMarked(input.list, signal)),
    revokeMarked: os.revokeMarked.handler(({ input }) => ({ job: leases.revokeMarked(input.list) })),
  };
}

/** Waits for the first search, so that no window says "nothing found" too soon. Closes a list that fails or is left. */
async function whenReady(view: LeaseView, signal: AbortSignal | undefined): Promise<LeaseView> {
  try {
    await orCancelled(view.ready, signal, 'Range');
    return view;
  } catch (error) {
    await Promise.allSettled([view.dispose(), view.ready]);
    throw error;
  }
}

interface Needs {
  readonly connections: Pick<Connections, 'client'>;
  readonly changes: Pick<ChangeWriter, 'begin'>;
  readonly commands: Recorder;
  readonly jobs: Pick<Jobs, 'run'>;
  readonly log: Log;
}

/** Registers the area of each connection's leases. */
export function leasesArea({ connections, changes, commands, jobs, log }: Needs, os: Implementer['leases']) {
  const source = (ref: ConnectionRef) => leaseSource(() => connections.client(ref));
  const onRevoked = (ref: ConnectionRef, revocation: Revocation) =>
    recordRevokedKeys(connections.client(ref), changes.begin(ref, 'delete'), revocation);
  const leases = new Leases({ source, recorder: commands, jobs, log, onRevoked });
  return {
    router: leasesRouter(os, leases),
    handles: { leaseList: (list) => leases.marked(list) },
    isWriting: (connection) => leases.keepsAlive(connection),
    retain: (isThere) => leases.retain(isThere),
    dispose: () => leases.dispose(),
  } satisfies Area<unknown>;
}
