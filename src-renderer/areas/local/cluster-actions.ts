import {
  ArchiveRestore,
  Copy,
  CopyPlus,
  DatabaseBackup,
  FolderOpen,
  KeyRound,
  LifeBuoy,
  LogIn,
  Network,
  Pencil,
  Play,
  Plus,
  PlugZap,
  Replace,
  Settings,
  SlidersHorizontal,
  Split,
  Square,
  Trash2,
  Waypoints,
} from '@lucide/vue';
import { type Cluster, MAX_NODES } from '@shared/contract/local';
import { isServing, withoutRemoved } from '@shared/contract/nodes';
import { isAlive, isRunning } from '@shared/local/running';
import { lastCopies } from '@shared/local/losing-data';
import type { Component } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import type { Action } from '../../actions/action';
import { type Actions, useActions } from '../../actions/use-actions';
import { backUpAction } from '../../connection/backups';
import { engineInfo } from '../../rpc/engine';
import { copyAnnounced } from '../../words/announce';
import { linksDisabledReason } from './faults/disabled-reason';
import { actionIcons } from './node/action-look';
import { useNodeActions } from './node/use-node-actions';
import { useNodes } from './node/use-nodes';
import { useClusters, type ClusterQuestion } from './state/clusters';

/** The actions in the menu beside a cluster's name; those on its processes have their own buttons. */
export const menuOfCluster: readonly string[] = [
  'addNode',
  'etcd',
  'split',
  'links',
  'heal',
  'backUp',
  'restore',
  'recover',
  'signIn',
  'share',
  'rename',
  'tuning',
  'keepRunning',
  'openFolder',
  'copyFolder',
  'duplicate',
  'remove',
];

const inSubmenu = (name: 'network' | 'data' | 'access' | 'settings', icon: Component) => ({
  section: 'more',
  submenu: () => ({ label: t(`local.submenu.${name}`), icon }),
});
const inNetwork = inSubmenu('network', Network);
const inData = inSubmenu('data', DatabaseBackup);
const inAccess = inSubmenu('access', KeyRound);
const inSettings = inSubmenu('settings', Settings);

/** The nodes of a cluster that are not running, and could be. */
export function stoppedNodes({ nodes }: Cluster): readonly string[] {
  return nodes.filter((node) => !isAlive(node) && !node.busy && !node.isRemoved).map(({ name }) => name);
}

export function pausedNodes({ nodes }: Cluster): Cluster['nodes'] {
  return nodes.filter(({ state }) => state.kind === 'paused');
}

const whileRunning = (cluster: Cluster) => (isRunning(cluster) ? t('local.header.etcdRunning') : null);
const hasLinks = ({ nodes }: Cluster) => nodes.length > 1;
const hasNodesToJoin = ({ nodes }: Cluster) => nodes.some((node) => node.joins !== null && !isAlive(node));

/** The actions on a local cluster as a whole. */
export function useClusterActions(): Actions<Cluster> {
  const clusters = useClusters();
  const { leader, named, hasQuorum } = useNodes();
  const node = useNodeActions();

  const asks = (
    about: ClusterQuestion,
    action: Omit<Action<Cluster>, 'id' | 'run' | 'command'>,
  ): Action<Cluster> => ({
    ...action,
    id: about,
    command: () => t(`local.command.${about}`),
    disabledReason: (cluster) =>
      clusters.whyWait(about, cluster.id) ?? action.disabledReason?.(cluster) ?? null,
    run: ({ id }) => (clusters.asking = { about, cluster: id }),
  });

  const all: readonly Action<Cluster>[] = [
    {
      id: 'start',
      section: 'process',
      title: () => t('local.header.start'),
      command: () => t('local.command.start'),
      icon: Play,
      applies: (cluster) => !isRunning(cluster),
      run: ({ id }) => void clusters.start(id),
    },
    {
      id: 'startRest',
      section: 'process',
      title: () => t('local.header.startRest'),
      command: () => t('local.command.startRest'),
      icon: Play,
      applies: (cluster) => isRunning(cluster) && stoppedNodes(cluster).length > 0,
      // etcd takes in one new member at a time, and the start of the whole cluster waits for each.
      run: (cluster) =>
        void (hasNodesToJoin(cluster)
          ? clusters.start(cluster.id)
          : clusters.startNodes(cluster.id, stoppedNodes(cluster))),
    },
    {
      id: 'resumeAll',
      section: 'process',
      title: () => t('local.command.resumeAll'),
      command: () => t('local.command.resumeAll'),
      icon: actionIcons.resume,
      applies: (cluster) => pausedNodes(cluster).length > 0,
      run: (cluster) => {
        for (const { name } of pausedNodes(cluster)) void clusters.node('resume', cluster.id, name);
      },
    },
    {
      id: 'killLeader',
      section: 'process',
      title: () => t('local.header.killLeader'),
      command: () => t('local.command.killLeader'),
      hint: () => t('local.header.killLeaderHint', { node: leader.value?.name ?? '' }),
      icon: actionIcons.kill,
      destroys: true,
      disabledReason: () => {
        if (leader.value) return null;
        return named.value
          ? t('local.header.leaderElsewhere', { leader: named.value.name })
          : t('local.header.noLeader');
      },
      run: () => {
        if (leader.value) node.run('kill', leader.value);
      },
    },
    {
      id: 'stop',
      section: 'process',
      title: () => t('local.header.stop'),
      command: () => t('local.command.stop'),
      icon: Square,
      disabledReason: (cluster) => (isRunning(cluster) ? null : t('local.header.notRunning')),
      run: ({ id, nodes }) => {
        const end = () => void clusters.stop(id);
        if (lastCopies(nodes).length === 0) end();
        else clusters.asking = { about: 'lastCopy', cluster: id, end };
      },
    },
    asks('addNode', {
      section: 'members',
      title: () => t('local.header.addNode'),
      icon: Plus,
      disabledReason: (cluster) => {
        if (!isRunning(cluster)) return t('local.header.notRunning');
        if (cluster.nodes.length >= MAX_NODES) return t('local.members.maxNodes', { n: MAX_NODES });
        const members = withoutRemoved(cluster.nodes);
        const down = members.filter((each) => !isAlive(each)).map(({ name }) => name);
        const unwell = members.filter(({ state }) => !isServing(state)).map(({ name }) => name);
        if (down.length > 0) {
          const why = unwell.length === members.length ? 'downWithoutLeader' : 'down';
          return t(`local.members.${why}`, { nodes: formatList(down) }, down.length);
        }
        return unwell.length > 0
          ? t('local.members.unwell', { nodes: formatList(unwell) }, unwell.length)
          : null;
      },
    }),
    asks('etcd', {
      section: 'members',
      title: () => t('local.header.etcd'),
      icon: Replace,
      disabledReason: (cluster) => {
        if (cluster.busy === 'upgrading') return t('local.rolling.underWay');
        return cluster.rolling && isRunning(cluster) ? t('local.rolling.finishFirst') : null;
      },
    }),
    asks('split', {
      ...inNetwork,
      title: () => t('local.header.split'),
      icon: Split,
      applies: hasLinks,
      disabledReason: linksDisabledReason,
    }),
    asks('links', {
      ...inNetwork,
      title: () => t('local.header.links'),
      icon: Waypoints,
      applies: hasLinks,
      disabledReason: linksDisabledReason,
    }),
    {
      id: 'heal',
      ...inNetwork,
      title: () => t('local.faults.healAll'),
      command: () => t('local.faults.healAll'),
      icon: PlugZap,
      applies: ({ faults }) => faults.length > 0,
      run: ({ id }) => void clusters.heal(id, null),
    },
    { ...backUpAction<Cluster>('more', ({ id }) => ({ kind: 'local', cluster: id })), ...inData },
    asks('restore', {
      ...inData,
      title: () => t('local.header.restore'),
      icon: ArchiveRestore,
    }),
    asks('recover', {
      ...inData,
      title: () => t('local.header.recover'),
      icon: LifeBuoy,
      // A single node loses its quorum, too, when somebody adds a member that never starts.
      applies: (cluster) => hasLinks(cluster) || (isRunning(cluster) && !hasQuorum.value),
      disabledReason: () => (hasQuorum.value ? t('local.recovery.node.notNeeded') : null),
    }),
    asks('signIn', {
      ...inAccess,
      title: () => t('security.signIn.action'),
      icon: LogIn,
      disabledReason: (cluster) => (isRunning(cluster) ? null : t('local.header.notRunning')),
    }),
    {
      id: 'share',
      ...inAccess,
      title: () => t('local.header.share'),
      // Other systems cannot keep them out.
      applies: () => engineInfo.value?.platform === 'linux',
      checked: ({ isShared }) => isShared,
      disabledReason: ({ id }) => (clusters.busy(`share ${id}`) ? t('local.header.keeping') : null),
      run: ({ id, isShared }) => {
        if (isShared) void clusters.setShared(id, false);
        else clusters.asking = { about: 'share', cluster: id };
      },
    },
    asks('rename', { ...inSettings, title: () => t('local.header.rename'), icon: Pencil }),
    asks('tuning', {
      ...inSettings,
      title: () => t('local.header.tuning'),
      icon: SlidersHorizontal,
      disabledReason: whileRunning,
    }),
    {
      id: 'keepRunning',
      ...inSettings,
      title: () => t('local.header.keepRunning'),
      checked: ({ keepRunning }) => keepRunning,
      disabledReason: ({ id }) => (clusters.busy(`keep ${id}`) ? t('local.header.keeping') : null),
      run: ({ id, keepRunning }) => void clusters.setKeepRunning(id, !keepRunning),
    },
    {
      id: 'openFolder',
      ...inSettings,
      title: () => t('local.header.openFolder'),
      icon: FolderOpen,
      applies: () => engineInfo.value?.canOpenFolders ?? false,
      run: ({ id }) => void clusters.openFolder(id, null),
    },
    {
      id: 'copyFolder',
      ...inSettings,
      title: () => t('members.copy.folder'),
      icon: Copy,
      run: ({ folder }) => void copyAnnounced(folder, t('members.copied.folder')),
    },
    asks('duplicate', { section: 'whole', title: () => t('local.header.duplicate'), icon: CopyPlus }),
    asks('remove', {
      section: 'whole',
      title: () => t('local.header.delete'),
      icon: Trash2,
      destroys: true,
    }),
  ];
  return useActions('local', all);
}
