import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type EtcdctlCommand, type Recorder, recorded } from '../base/etcdctl/recorder';
import type { ClustersState } from '@shared/contract/local';
import type { HeldWrites } from '@shared/contract/members';
import { derived, type Live } from '../base/live';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import { expectedClusterOf } from '../etcd/expected-cluster';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import {
  compactCommand,
  compactTo,
  defragment,
  defragmentCommand,
  disarm,
  disarmCommand,
  hashCommand,
  hashOf,
  presentRevision,
} from './alarm-steps';
import { LiveHealth, type Narration } from './live-health';
import type { MembersSource } from './source';

interface Needs {
  readonly connections: {
    readonly held: Live<HeldWrites>;
    members(connection: ConnectionRef): MembersSource;
    client(connection: ConnectionRef): EtcdClient;
  };
  readonly clusters: { readonly state: Live<ClustersState> };
  readonly timelines: { of(connection: ConnectionRef): Narration };
  readonly commands: Recorder;
}

/** The command recorded for a refresh by the user. The observer's own polls are not recorded. */
const refreshCommand: EtcdctlCommand = { words: ['endpoint', 'status'], flags: ['--write-out=table'] };

/** Registers the area of the members' status. */
export function membersArea(
  { connections, clusters, timelines, commands }: Needs,
  os: Implementer['members'],
) {
  const sourcesOf = (cluster: string) => ({
    cluster: derived(clusters.state, (all) => all.clusters.find(({ id }) => id === cluster)),
    timeline: timelines.of({ kind: 'local', cluster }),
  });
  const router = {
    held: os.held.handler(({ signal }) => serveLive(connections.held, signal)),
    compact: os.compact.handler(async ({ input: { connection, clusterId }, signal }) => {
      const client = connections.client(connection);
      const revision = await presentRevision(client, stepOptions(clusterId, signal));
      const action = { connection, area: 'members', command: compactCommand(revision) } as const;
      await recorded(commands, action, () => compactTo(client, revision, stepOptions(clusterId, signal)));
      return { revision: String(revision) };
    }),
    defragment: os.defragment.handler(({ input: { connection, clusterId, endpoint }, signal }) =>
      recorded(commands, { connection, area: 'members', command: defragmentCommand(endpoint) }, () =>
        defragment(connections.client(connection), endpoint, stepOptions(clusterId, signal)),
      ),
    ),
    hash: os.hash.handler(async ({ input: { connection, clusterId, endpoint }, signal }) => ({
      hash: await recorded(commands, { connection, area: 'members', command: hashCommand(endpoint) }, () =>
        hashOf(connections.client(connection), endpoint, stepOptions(clusterId, signal)),
      ),
    })),
    disarm: os.disarm.handler(({ input: { connection, clusterId, alarm }, signal }) =>
      recorded(commands, { connection, area: 'members', command: disarmCommand }, () =>
        disarm(connections.client(connection), alarm, stepOptions(clusterId, signal)),
      ),
    ),
    cancelHeld: os.cancelHeld.handler(({ input }) =>
      connections.client(input.connection).held.cancel(input.ids),
    ),
    watch: os.watch.handler(({ input: { connection }, signal }) => {
      const { state } = connections.members(connection);
      const health = new LiveHealth(
        state,
        connection.kind === 'local' ? sourcesOf(connection.cluster) : null,
      );
      return serveLive(health.state, signal, health);
    }),
    refresh: os.refresh.handler(({ input: { connection } }) =>
      recorded(commands, { connection, area: 'members', command: refreshCommand }, () =>
        connections.members(connection).refresh(),
      ),
    ),
  };
  return { router };
}

function stepOptions(clusterId: string | undefined, signal: AbortSignal | undefined): CallOptions {
  return { ...expectedClusterOf({ clusterId }), ...(signal && { signal }) };
}
