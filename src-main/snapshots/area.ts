import { basename } from 'node:path';
import type { HostCapabilities } from '../base/host/capabilities';
import { LiveValue } from '../base/live';
import type { RemoteConnections } from '../connections/remotes';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { type CloneNeeds, startClone } from './clone-job';
import { SnapshotConnections } from './snapshot-connections';

interface Needs extends CloneNeeds {
  readonly host: Pick<HostCapabilities, 'launcher'>;
  readonly remotes: RemoteConnections;
}

/** Registers the area of snapshot files and clones. */
export function snapshotsArea(needs: Needs, os: Implementer['snapshots']) {
  const { host, jobs, remotes, sources } = needs;
  const snapshots = new SnapshotConnections({
    launcher: host.launcher,
    remotes,
    transfers: sources.transfers,
  });
  const router = {
    open: os.open.handler(({ input }) => {
      const about = { name: input.upload?.name ?? basename(input.path) };
      const { id } = jobs.run({
        kind: 'openSnapshot',
        about,
        connection: null,
        work: async (report) => {
          report.step('reading', about);
          return { id: await snapshots.open(input, report) };
        },
      });
      return { job: id };
    }),
    close: os.close.handler(({ input }) => snapshots.close(input.id)),
    hold: os.hold.handler(async ({ input, signal }) => {
      const held = await snapshots.hold(input.path, signal ? { signal } : {});
      return serveLive(new LiveValue({ kind: 'remote', id: held.id } as const), signal, held);
    }),
    clone: os.clone.handler(({ input }) => ({ job: startClone(input, needs, snapshots) })),
  };
  return { router, dispose: () => snapshots.dispose() } satisfies Area<unknown>;
}
