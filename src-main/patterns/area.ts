import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Pattern } from '@shared/contract/playground';
import type { HostCapabilities } from '../base/host/capabilities';
import type { PerConnection } from '../base/per-connection';
import type { Recorder } from '../base/etcdctl/recorder';
import type { ChangeWriter } from '../changes/writer';
import type { Connections } from '../connections/connections';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { changeConfig } from './config/change';
import type { Patterns } from './patterns';
import { findSites } from './sites/find';
import { timeLeft } from './sites/time-left';

interface Needs {
  readonly patterns: PerConnection<Patterns>;
  readonly connections: Pick<Connections, 'client'>;
  readonly changes: Pick<ChangeWriter, 'commit'>;
  readonly commands: Recorder;
  readonly host: Pick<HostCapabilities, 'launcher'>;
}

/** Registers the area of the four patterns. */
export function patternsArea(
  { patterns, connections, changes, commands, host }: Needs,
  os: Implementer['patterns'],
) {
  const playground = ({ connection, pattern }: { connection: ConnectionRef; pattern: Pattern }) =>
    patterns.get(connection).playground(pattern);
  const router = {
    find: os.find.handler(({ input, signal = new AbortController().signal }) =>
      findSites(connections.client(input.connection), signal),
    ),
    watch: os.watch.handler(({ input, signal }) => {
      const view = patterns.get(input.connection).sites.hold(input.site);
      return serveLive(view.value.state, signal, view);
    }),
    timeLeft: os.timeLeft.handler(({ input }) =>
      Promise.all(input.leases.map((id) => timeLeft(connections.client(input.connection), id))),
    ),
    change: os.change.handler(({ input, signal }) => {
      const lease = patterns.get(input.connection).leaseAt(input.prefix);
      return changeConfig(input, {
        client: connections.client(input.connection),
        changes,
        commands,
        lease,
        launcher: host.launcher,
        unsent: signal,
      });
    }),
    playgrounds: os.playgrounds.handler(({ input, signal }) =>
      serveLive(patterns.get(input.connection), signal),
    ),
    start: os.start.handler(({ input }) => patterns.get(input.connection).start(input.pattern)),
    stop: os.stop.handler(({ input }) => patterns.get(input.connection).stop(input.pattern)),
    add: os.add.handler(({ input }) => playground(input).add(input.role)),
    act: os.act.handler(({ input }) => playground(input).act(input.client, input.action)),
    restore: os.restore.handler(({ input }) => playground(input).restore()),
    fence: os.fence.handler(({ input }) => playground(input).fence(input.checksTokens)),
  };
  return {
    router,
    isWriting: (connection) => patterns.find(connection)?.hasPlayground ?? false,
    retain: (isThere) => patterns.retain(isThere),
  } satisfies Area<unknown>;
}
