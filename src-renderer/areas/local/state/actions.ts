import type { LinkFault } from '@shared/contract/links';
import { defaultTuning } from '@shared/contract/local';
import type { CreateCluster, KeptFolder } from '@shared/contract/local';
import type { FailureTitle } from '../../../actions/pending-actions';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { failureOf } from '../../../rpc/failure';
import type { Outcome } from '../../../rpc/outcome';
import { showToast } from '../../../ui/overlays/toast';

/** The questions whose actions change the members. Only one of those runs at a time. */
const OF_MEMBERS = ['addNode', 'removeNode', 'moveNode', 'replaceNode', 'recover', 'restore'];

interface Runner {
  readonly busy: (name: string) => boolean;
  readonly act: <T>(name: string, action: () => Promise<T>) => Promise<Outcome<T>>;
  readonly run: (name: string, action: () => Promise<unknown>, failed?: FailureTitle) => Promise<boolean>;
  readonly select: (id: string) => void;
}

/** The actions on a single node. */
export type NodeAction = 'start' | 'stop' | 'kill' | 'pause' | 'resume' | 'restart';

/** What can happen to the data of a node. */
export type DataFault = 'keepCopy' | 'useCopy' | 'failDisk' | 'loseData';

const nodeCalls = {
  start: (ref) => engine.local.startNode(ref),
  stop: (ref) => engine.local.stopNode(ref),
  kill: (ref) => engine.local.killNode(ref),
  pause: (ref) => engine.local.pauseNode(ref),
  resume: (ref) => engine.local.resumeNode(ref),
  restart: (ref) => engine.local.restartNode(ref),
} satisfies Record<NodeAction, (ref: { cluster: string; node: string }) => Promise<void>>;

/** When one node could not be started, the others may well run. */
function notStarted(error: unknown): string {
  const data = failureOf(error)?.data ?? {};
  return 'node' in data ? t('local.failedOn.start', { node: String(data.node) }) : t('local.failed.start');
}

/**
 * The actions of the store. Those for dialogs return their outcome; those for buttons show a failure
 * themselves and return whether they succeeded.
 */
export function actions({ busy, act, run, select }: Runner) {
  /** Creates a cluster and starts it; the window shows it as soon as it exists. */
  async function create(input: CreateCluster): Promise<Outcome<{ cluster: string }>> {
    const outcome = await act('create', () => engine.local.create(input));
    if (outcome.ok) select(outcome.value.cluster);
    return outcome;
  }

  return {
    create,
    /** Creates a cluster of `size` nodes with a suggested name and etcd's defaults, in one click. */
    createWithDefaults: (size: number): Promise<boolean> =>
      run(
        'create',
        async () => {
          const { name } = await engine.local.suggest({ size });
          const input = { name, size, etcdPath: null, tuning: defaultTuning, firstPort: null };
          select((await engine.local.create(input)).cluster);
        },
        t('local.failed.create'),
      ),
    start: (cluster: string) => run(`start ${cluster}`, () => engine.local.start({ cluster }), notStarted),
    stop: (cluster: string) =>
      run(`stop ${cluster}`, () => engine.local.stop({ cluster }), t('local.failed.stop')),
    /** Reads the records again that could not be used, and says when some still cannot. */
    reload: () =>
      run('reload', async () => {
        const { unreadable } = await engine.local.reload();
        if (unreadable > 0) showToast({ tone: 'warn', title: t('local.unreadable.still', {}, unreadable) });
      }),
    stopUnreadable: (folder: string) => run(`stop ${folder}`, () => engine.local.stopUnreadable({ folder })),
    setKeepRunning: (cluster: string, keep: boolean) =>
      run(
        `keep ${cluster}`,
        () => engine.local.setKeepRunning({ cluster, keep }),
        t('local.failed.keepRunning'),
      ),
    setShared: (cluster: string, isShared: boolean) =>
      run(`share ${cluster}`, () => engine.local.setShared({ cluster, isShared }), t('local.failed.share')),
    openFolder: (cluster: string, node: string | null) =>
      run(`folder ${cluster}`, () => engine.local.openFolder({ cluster, node })),
    /** Runs one action on one node. */
    node: (action: NodeAction, cluster: string, node: string) =>
      run(
        `${action} ${cluster}/${node}`,
        () => nodeCalls[action]({ cluster, node }),
        t(`local.failedOn.${action}`, { node }),
      ),
    /** Restarts these nodes one after the other; see the contract. */
    restartNodes: (cluster: string, nodes: readonly string[]) =>
      run(`restart ${cluster}`, () => engine.local.restartNodes({ cluster, nodes: [...nodes] })),
    /** Starts all of these nodes at once. */
    startNodes: (cluster: string, nodes: readonly string[]) =>
      run(
        `start ${cluster}`,
        () => Promise.all(nodes.map((node) => engine.local.startNode({ cluster, node }))),
        t('local.failed.startRest'),
      ),
    /** Why that dialog must wait; null when it need not. It would show another change's progress as its own. */
    whyWait: (about: string, cluster: string) =>
      OF_MEMBERS.includes(about) && busy(`member ${cluster}`) ? t('local.members.underWay') : null,
    /** Adds a node to a running cluster. */
    addNode: (cluster: string, votes: boolean) =>
      act(`member ${cluster}`, () => engine.local.addNode({ cluster, votes })),
    /** Removes a node with its data. */
    removeNode: (cluster: string, node: string) =>
      act(`member ${cluster}`, () => engine.local.removeNode({ cluster, node })),
    /** Gives a node two other ports, of which this is the first. */
    moveNode: (cluster: string, node: string, port: number) =>
      act(`member ${cluster}`, () => engine.local.moveNode({ cluster, node, port })),
    /** Lets a node begin again without data. */
    replaceNode: (cluster: string, node: string) =>
      act(`member ${cluster}`, () => engine.local.replaceNode({ cluster, node })),
    /** Does something to the data of a node; see the contract. */
    data: (fault: DataFault, cluster: string, node: string) =>
      act(`${fault} ${cluster}/${node}`, () => engine.local[fault]({ cluster, node })),
    /** Brings a cluster back from one node; see the contract. */
    recoverFrom: (cluster: string, node: string) =>
      act(`member ${cluster}`, () => engine.local.recoverFrom({ cluster, node })),
    /** Reads a snapshot file. Gives null instead of a failure when `signal` aborts, so that no toast appears. */
    lookAtSnapshot: (cluster: string, file: string, signal: AbortSignal) =>
      act(`look ${cluster}`, () =>
        engine.local.lookAtSnapshot({ cluster, file }, { signal }).catch((error: unknown) => {
          if (signal.aborted) return null;
          throw error;
        }),
      ),
    /** Brings a cluster back from a snapshot file; see the contract. */
    restore: (cluster: string, file: string, fingerprint: string) =>
      act(`member ${cluster}`, () => engine.local.restore({ cluster, file, fingerprint })),
    promoteNode: (cluster: string, node: string) =>
      run(
        `promote ${cluster}/${node}`,
        () => engine.local.promoteNode({ cluster, node }),
        t('local.failedOn.promote', { node }),
      ),
    moveLeader: (cluster: string, node: string) =>
      run(
        `lead ${cluster}/${node}`,
        () => engine.local.moveLeader({ cluster, node }),
        t('local.failedOn.lead', { node }),
      ),
    /** Disturbs the links of a cluster; see the contract. */
    disturb: (cluster: string, fault: LinkFault) =>
      act(`disturb ${cluster}`, () => engine.local.disturb({ cluster, fault })),
    /** Ends one fault, or all (null). */
    heal: (cluster: string, id: string | null) =>
      run(`heal ${cluster}`, () => engine.local.heal({ cluster, id }), t('local.failed.heal')),
    /** Closes the connections between two nodes once. */
    dropLink: (cluster: string, between: [string, string]) =>
      act(`drop ${cluster}`, () => engine.local.dropLink({ cluster, between })),
    signIn: (cluster: string, user: string, password: string) =>
      act(`sign in ${cluster}`, () => engine.local.signIn({ cluster, user, password })),
    signInAsRoot: (cluster: string) =>
      act(`sign in ${cluster}`, () => engine.local.signInAsRoot({ cluster })),
    rename: (cluster: string, name: string) =>
      act(`rename ${cluster}`, () => engine.local.rename({ cluster, name })),
    /** Gives a stopped cluster another etcd, by its path. */
    setEtcd: (cluster: string, etcdPath: string, version: string) =>
      act(`etcd ${cluster}`, () => engine.local.setEtcd({ cluster, etcdPath, version })),
    /** Starts the job that gives a running cluster another etcd; see the contract. */
    rollEtcd: (input: Parameters<typeof engine.local.rollEtcd>[0]) =>
      act(`etcd ${input.cluster}`, () => engine.local.rollEtcd(input)),
    /** Deletes folders that restores have kept, up to the first failure. */
    deleteKept: (cluster: string, folders: readonly KeptFolder[]) =>
      run(
        `kept ${cluster}`,
        async () => {
          for (const { node, folder } of folders) await engine.local.deleteKept({ cluster, node, folder });
        },
        t('local.kept.failed'),
      ),
    /** Reads the data version again. A failure keeps the last known version. */
    lookAtData: (cluster: string) => act(`data ${cluster}`, () => engine.local.lookAtData({ cluster })),
    duplicate: async (cluster: string, name: string) => {
      const outcome = await act(`duplicate ${cluster}`, () => engine.local.duplicate({ cluster, name }));
      if (outcome.ok) select(outcome.value.cluster);
      return outcome;
    },
    /** The folders of a cluster that are links, which deleting it does not follow. */
    linkedFolders: (cluster: string) => engine.local.linkedFolders({ cluster }),
    remove: (cluster: string, typedName: string) =>
      act(`remove ${cluster}`, () => engine.local.remove({ cluster, typedName })),
  };
}
