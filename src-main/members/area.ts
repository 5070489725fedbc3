import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type EtcdctlCommand, type Recorder, recorded } from '../base/etcdctl/recorder';
import type { HeldWrites } from '@shared/contract/members';
import { Failure } from '../base/failure';
import { derived, type Live, LiveValue } from '../base/live';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import { expectedClusterOf } from '../etcd/expected-cluster';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { disarm, disarmCommand } from './alarm-steps';
import { tryAddresses } from './addresses';
import { RemoteMembership } from './remote-membership';
import { LiveHealth, type Narration } from './live-health';
import { ConnectionsOverview, type OverviewSources } from './overview';
import type { MembersSource } from './source';

interface Needs extends OverviewSources {
  readonly connections: {
    readonly held: Live<HeldWrites>;
    members(connection: ConnectionRef): MembersSource;
    client(connection: ConnectionRef): EtcdClient;
  };
  readonly timelines: { of(connection: ConnectionRef): Narration };
  readonly commands: Recorder;
}

/** The command recorded for a refresh by the user. The observer's own polls are not recorded. */
const refreshCommand: EtcdctlCommand = { words: ['endpoint', 'status'], flags: ['--write-out=table'] };

/** Registers the area of the members' status. */
export function membersArea(
  { connections, remotes, clusters, timelines, commands, log }: Needs,
  os: Implementer['members'],
) {
  const sourcesOf = (cluster: string) => ({
    cluster: derived(clusters.state, (all) => all.clusters.find(({ id }) => id === cluster)),
    timeline: timelines.of({ kind: 'local', cluster }),
  });
  const remoteOf = (connection: ConnectionRef) => {
    if (connection.kind === 'remote') return remotes.members(connection.id);
    throw new Failure('NOT_FOUND', { what: 'connection', name: connection.cluster });
  };
  const membershipOf = ({
    connection,
    clusterId,
  }: {
    connection: ConnectionRef;
    clusterId?: string | undefined;
  }) =>
    new RemoteMembership({
      source: remoteOf(connection),
      clusterId,
      recorded: (command, run) => recorded(commands, { connection, area: 'members', command }, run),
    });
  const refreshes = new LiveValue(0);
  const router = {
    overview: os.overview.handler(({ signal }) => {
      const overview = new ConnectionsOverview({ connections, remotes, clusters, log });
      return serveLive(overview.state, signal, overview);
    }),
    tryAddresses: os.tryAddresses.handler(({ input }) => tryAddresses(remoteOf(input.connection))),
    add: os.add.handler(({ input }) => membershipOf(input).add(input.name, input.peerUrls)),
    startFlags: os.startFlags.handler(({ input }) =>
      membershipOf(input).startFlags(input.memberId, input.name),
    ),
    promote: os.promote.handler(({ input }) => membershipOf(input).promote(input.memberId)),
    remove: os.remove.handler(({ input }) => membershipOf(input).remove(input.memberId)),
    update: os.update.handler(({ input }) => membershipOf(input).update(input.memberId, input.peerUrls)),
    moveLeader: os.moveLeader.handler(({ input }) => membershipOf(input).moveLeader(input.memberId)),
    held: os.held.handler(({ signal }) => serveLive(connections.held, signal)),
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
        refreshes,
      );
      return serveLive(health.state, signal, health);
    }),
    refresh: os.refresh.handler(({ input: { connection } }) =>
      recorded(commands, { connection, area: 'members', command: refreshCommand }, () => {
        refreshes.value++;
        return connections.members(connection).refresh();
      }),
    ),
  };
  return { router };
}

function stepOptions(clusterId: string | undefined, signal: AbortSignal | undefined): CallOptions {
  return { ...expectedClusterOf({ clusterId }), ...(signal && { signal }) };
}
