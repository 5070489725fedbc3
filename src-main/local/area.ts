import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Happening, Moment } from '@shared/contract/moments';
import { lastCopies } from '@shared/local/losing-data';
import { Failure } from '../base/failure';
import type { HostCapabilities, Risk } from '../base/host/capabilities';
import type { Jobs } from '../jobs/jobs';
import { forAudience } from '../rpc/audience';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import type { LocalClusters } from './local-clusters';
import { backUpFirst, type ListedBackups } from './upgrade/backup-first';

interface Needs {
  readonly clusters: LocalClusters;
  readonly timelines: { of(connection: ConnectionRef): { add(moment: Moment): void } };
  readonly host: HostCapabilities;
  readonly jobs: Jobs;
  readonly backups: ListedBackups;
}

/** Registers the area of local clusters. */
export function localArea({ clusters, timelines, host, jobs, backups }: Needs, os: Implementer['local']) {
  /** A fault that happens once leaves no state, so the timeline is told. */
  const flag = (cluster: string, node: string, what: Happening) =>
    timelines.of({ kind: 'local', cluster }).add({ at: Date.now() * 1000, node, what, line: null });
  const damage = async (
    { cluster, node }: { cluster: string; node: string },
    how: 'lose' | 'useCopy' | 'failDisk',
  ) => {
    await clusters.onData(cluster, node, how);
    flag(cluster, node, { kind: 'damaged', how });
  };
  const router = {
    watch: os.watch.handler(({ signal, context }) =>
      serveLive(context.isAudience ? forAudience(clusters.state) : clusters.state, signal),
    ),
    suggest: os.suggest.handler(({ input }) => clusters.suggest(input.size)),
    create: os.create.handler(async ({ input }) => ({ cluster: await clusters.create(input) })),
    start: os.start.handler(({ input }) => clusters.start(input.cluster)),
    reload: os.reload.handler(async () => ({ unreadable: await clusters.reload() })),
    stopUnreadable: os.stopUnreadable.handler(({ input }) => clusters.stopUnreadable(input.folder)),
    stop: os.stop.handler(({ input }) => clusters.stop(input.cluster)),
    linkedFolders: os.linkedFolders.handler(({ input }) => clusters.linkedFolders(input.cluster)),
    remove: os.remove.handler(({ input }) => clusters.remove(input.cluster, input.typedName)),
    rename: os.rename.handler(({ input }) => clusters.rename(input.cluster, input.name)),
    duplicate: os.duplicate.handler(async ({ input }) => ({
      cluster: await clusters.duplicate(input.cluster, input.name),
    })),
    setKeepRunning: os.setKeepRunning.handler(({ input }) =>
      clusters.setKeepRunning(input.cluster, input.keep),
    ),
    setShared: os.setShared.handler(({ input }) => clusters.setShared(input.cluster, input.isShared)),
    signIn: os.signIn.handler(({ input: { cluster, user, password } }) =>
      clusters.protection(cluster).signIn({ name: user, password }),
    ),
    signInAsRoot: os.signInAsRoot.handler(({ input }) => clusters.protection(input.cluster).signInAsRoot()),
    password: os.password.handler(({ input }) => ({
      password: clusters.protection(input.cluster).user.value?.password ?? null,
    })),
    setEtcd: os.setEtcd.handler(({ input }) =>
      clusters.setEtcd(input.cluster, input.etcdPath, input.version),
    ),
    rollEtcd: os.rollEtcd.handler(async ({ input }) => {
      const { cluster } = input;
      const backUp = (signal: AbortSignal) =>
        backUpFirst({ kind: 'local', cluster }, { backups, jobs }, signal);
      const job = await clusters.rollEtcd(cluster, input, { jobs, ...(input.backUp && { backUp }) });
      return { job: job.id };
    }),
    setTuning: os.setTuning.handler(({ input }) => clusters.setTuning(input.cluster, input.tuning)),
    lookAtData: os.lookAtData.handler(({ input }) => clusters.lookAtData(input.cluster)),
    startNode: os.startNode.handler(({ input }) => clusters.startNode(input.cluster, input.node)),
    stopNode: os.stopNode.handler(({ input }) => clusters.stopNode(input.cluster, input.node)),
    killNode: os.killNode.handler(({ input }) => clusters.killNode(input.cluster, input.node)),
    pauseNode: os.pauseNode.handler(({ input }) => clusters.pauseNode(input.cluster, input.node)),
    resumeNode: os.resumeNode.handler(({ input }) => clusters.resumeNode(input.cluster, input.node)),
    restartNode: os.restartNode.handler(({ input }) => clusters.restartNode(input.cluster, input.node)),
    restartNodes: os.restartNodes.handler(({ input }) => clusters.restartNodes(input.cluster, input.nodes)),
    disturb: os.disturb.handler(async ({ input }) => ({
      id: await clusters.disturb(input.cluster, input.fault),
    })),
    heal: os.heal.handler(({ input }) => clusters.heal(input.cluster, input.id)),
    addNode: os.addNode.handler(async ({ input }) => ({
      node: await clusters.addNode(input.cluster, input.votes),
    })),
    removeNode: os.removeNode.handler(({ input }) => clusters.removeNode(input.cluster, input.node)),
    replaceNode: os.replaceNode.handler(({ input }) => clusters.replaceNode(input.cluster, input.node)),
    promoteNode: os.promoteNode.handler(({ input }) => clusters.promoteNode(input.cluster, input.node)),
    moveLeader: os.moveLeader.handler(({ input }) => clusters.moveLeader(input.cluster, input.node)),
    moveNode: os.moveNode.handler(({ input }) => clusters.moveNode(input.cluster, input.node, input.port)),
    loseData: os.loseData.handler(({ input }) => damage(input, 'lose')),
    keepCopy: os.keepCopy.handler(({ input }) => clusters.onData(input.cluster, input.node, 'keepCopy')),
    failDisk: os.failDisk.handler(({ input }) => damage(input, 'failDisk')),
    useCopy: os.useCopy.handler(({ input }) => damage(input, 'useCopy')),
    recoverFrom: os.recoverFrom.handler(({ input }) => clusters.recoverFrom(input.cluster, input.node)),
    databases: os.databases.handler(({ input }) => clusters.databases(input.cluster)),
    keptFolders: os.keptFolders.handler(({ input }) => clusters.keptFolders(input.cluster)),
    deleteKept: os.deleteKept.handler(({ input }) =>
      clusters.deleteKept(input.cluster, input.node, input.folder),
    ),
    savedEntries: os.savedEntries.handler(({ input }) => clusters.savedEntries(input.cluster)),
    lookAtSnapshot: os.lookAtSnapshot.handler(({ input, signal }) =>
      clusters.lookAtSnapshot(input.cluster, input.file, signal),
    ),
    restore: os.restore.handler(({ input }) =>
      clusters.restore(input.cluster, input.file, input.fingerprint),
    ),
    dropLink: os.dropLink.handler(async ({ input: { cluster, between } }) => {
      await clusters.dropLink(cluster, between);
      flag(cluster, between[0], { kind: 'dropped', peer: between[1] });
    }),
    openFolder: os.openFolder.handler(async ({ input }) => {
      const folder = clusters.folderOf(input.cluster, input.node);
      if (!host.openFolder) {
        throw new Failure('UNSUPPORTED_HERE', { action: 'open-folder', platform: process.platform });
      }
      await host.openFolder(folder);
    }),
  };
  const risk = (): Risk | null => {
    const names = clusters.ending.filter(({ nodes }) => lastCopies(nodes).length > 0).map(({ name }) => name);
    return names.length > 0 ? { kind: 'lastCopies', names } : null;
  };
  return { router, risk };
}
