import {
  Cable,
  Activity,
  Copy,
  Crown,
  FolderOpen,
  HardDrive,
  PlugZap,
  Replace,
  ScrollText,
  SquareTerminal,
  Unplug,
  UserMinus,
  Vote,
} from '@lucide/vue';
import type { LinkFault } from '@shared/contract/links';
import { isServing } from '@shared/contract/nodes';
import { isAlive } from '@shared/local/running';
import { lastCopies } from '@shared/local/losing-data';
import { t } from '../../../i18n/text';
import type { Action } from '../../../actions/action';
import { type Actions, useActions } from '../../../actions/use-actions';
import type { NodeView } from '../../../members/nodes';
import { useDock } from '../../../navigation/dock';
import { openTerminal } from '../../../navigation/terminal-input';
import { engineInfo } from '../../../rpc/engine';
import { announceFailure, copyAnnounced } from '../../../words/announce';
import type { NodeAction } from '../state/actions';
import { useClusters, type NodeQuestion } from '../state/clusters';
import { actionIcons } from './action-look';
import { linksDisabledReason } from '../faults/disabled-reason';
import { troubleText } from '../../../words/faults';
import { FLAP } from '../faults/words';
import { actionsFor } from './node-actions';
import { useNodes } from './use-nodes';

const nodeActions: readonly NodeAction[] = ['start', 'kill', 'resume', 'pause', 'stop', 'restart'];

export interface NodeActions extends Actions<NodeView> {
  /** The actions possible on a node's process now, most wanted first. */
  readonly possible: (view: NodeView) => readonly NodeAction[];
}

/** The actions on the nodes of the current cluster. */
export function useNodeActions(): NodeActions {
  const clusters = useClusters();
  const dock = useDock();
  const { leader, named } = useNodes();

  const possible = ({ node }: NodeView) => actionsFor(node, engineInfo.value?.platform ?? 'linux');
  const canOpenFolders = () => engineInfo.value?.canOpenFolders ?? false;

  /** Runs the action on the process, and shows the node it affects. */
  function act(action: NodeAction, { node }: NodeView): void {
    if (!clusters.current) return;
    clusters.selectedNode = node.name;
    const cluster = clusters.current.id;
    const run = () => void clusters.node(action, cluster, node.name);
    const endsLastCopy =
      (action === 'stop' || action === 'kill') && lastCopies(clusters.current.nodes).includes(node.name);
    if (endsLastCopy) clusters.asking = { about: 'lastCopy', cluster, end: run };
    else run();
  }

  /** The ID of the fault that cuts a node off; null when none does. */
  const cutOffOf = ({ name }: NodeView['node']) =>
    clusters.current?.faults.find(({ fault }) => fault.kind === 'cut-off' && fault.node === name)?.id ?? null;
  async function disturb(fault: LinkFault): Promise<void> {
    if (!clusters.current) return;
    const outcome = await clusters.disturb(clusters.current.id, fault);
    if (!outcome.ok && outcome.error !== null) announceFailure(outcome.error, t('local.failed.disturb'));
  }

  /** When the terminal is off, its panel says how to turn it on. */
  async function showTerminal({ node }: NodeView): Promise<void> {
    if (!clusters.current) return;
    const connection = { kind: 'local', cluster: clusters.current.id } as const;
    if (engineInfo.value?.terminal === false || (await openTerminal(connection, node.name)))
      dock.show('terminal');
  }

  const asks = (
    about: NodeQuestion,
    action: Pick<Action<NodeView>, 'title' | 'hint' | 'icon' | 'disabledReason' | 'destroys' | 'applies'>,
  ): Action<NodeView> => ({
    ...action,
    id: about,
    section: 'member',
    disabledReason: (view) =>
      clusters.whyWait(about, clusters.current?.id ?? '') ?? action.disabledReason?.(view) ?? null,
    run: ({ node }) => {
      if (clusters.current) clusters.asking = { about, cluster: clusters.current.id, node: node.name };
    },
  });
  const hasOthers = () => (clusters.current?.nodes.length ?? 0) > 1;
  const needsOthers = ({ node }: NodeView) =>
    clusters.current?.nodes.some((other) => other.name !== node.name && isServing(other.state))
      ? null
      : t('local.members.needsOthers');
  const isWhole = ({ node }: NodeView) => isAlive(node) && hasOthers() && cutOffOf(node) === null;
  const disabledReason = () => (clusters.current ? linksDisabledReason(clusters.current) : null);

  const all: readonly Action<NodeView>[] = [
    ...nodeActions.map((action): Action<NodeView> => ({
      id: action,
      section: 'process',
      title: () => t(`local.action.${action}`),
      hint: () => t(`local.actionHint.${action}`),
      icon: actionIcons[action],
      destroys: action === 'kill',
      applies: (view) => possible(view).includes(action),
      run: (view) => act(action, view),
    })),
    {
      id: 'cutOff',
      section: 'links',
      title: () => t('local.faults.cutOffIt'),
      hint: () => t('local.faults.cutOffHint'),
      icon: Unplug,
      applies: isWhole,
      disabledReason,
      run: ({ node }) => void disturb({ kind: 'cut-off', node: node.name }),
    },
    {
      id: 'flap',
      section: 'links',
      title: () => t('local.faults.flapOffIt'),
      hint: () => t('local.faults.flapOffHint', { flap: troubleText({ kind: 'flap', ...FLAP }) }),
      icon: Activity,
      applies: isWhole,
      disabledReason,
      run: ({ node }) => void disturb({ kind: 'cut-off', node: node.name, flap: FLAP }),
    },
    {
      id: 'reconnect',
      section: 'links',
      title: () => t('local.faults.reconnect'),
      icon: PlugZap,
      applies: ({ node }) => cutOffOf(node) !== null,
      run: ({ node }) => {
        if (clusters.current) void clusters.heal(clusters.current.id, cutOffOf(node));
      },
    },
    {
      id: 'lead',
      section: 'member',
      title: () => t('membership.lead.entry'),
      hint: () => t('local.members.leadHint'),
      icon: Crown,
      applies: ({ role }) => role === 'follower',
      // Only the leader can hand over.
      disabledReason: () =>
        leader.value || !named.value ? null : t('local.header.leaderElsewhere', { leader: named.value.name }),
      run: ({ node }) => {
        if (clusters.current) void clusters.moveLeader(clusters.current.id, node.name);
      },
    },
    {
      id: 'promote',
      section: 'member',
      title: () => t('membership.promote.entry'),
      hint: () => t('local.members.promoteHint'),
      icon: Vote,
      applies: ({ role, node }) => role === 'learner' && node.joins !== 'voter',
      run: ({ node }) => {
        if (clusters.current) void clusters.promoteNode(clusters.current.id, node.name);
      },
    },
    asks('nodeData', { title: () => t('local.data.entry'), icon: HardDrive }),
    asks('moveNode', { title: () => t('local.members.moveNode'), icon: Cable }),
    asks('replaceNode', {
      title: () => t('local.members.replaceNode'),
      applies: hasOthers,
      hint: () => t('local.members.replaceHint'),
      icon: Replace,
      disabledReason: needsOthers,
    }),
    asks('removeNode', {
      title: () => t('membership.remove.entry'),
      applies: hasOthers,
      icon: UserMinus,
      disabledReason: needsOthers,
      destroys: true,
    }),
    {
      id: 'log',
      section: 'look',
      title: () => t('local.action.log'),
      icon: ScrollText,
      run: ({ node }) => dock.showLogs(node.name),
    },
    {
      id: 'terminal',
      section: 'look',
      title: () => t('local.action.terminal'),
      icon: SquareTerminal,
      run: (view) => void showTerminal(view),
    },
    {
      id: 'folder',
      section: 'look',
      title: () => t('local.action.folder'),
      icon: FolderOpen,
      applies: canOpenFolders,
      run: ({ node }) => {
        if (clusters.current) void clusters.openFolder(clusters.current.id, node.name);
      },
    },
    {
      id: 'copyFolder',
      section: 'look',
      title: () => t('members.copy.folder'),
      icon: FolderOpen,
      applies: () => !canOpenFolders(),
      run: ({ node }) => void copyAnnounced(node.folder, t('members.copied.folder')),
    },
    {
      id: 'copyEndpoint',
      section: 'look',
      title: () => t('members.copy.endpoint'),
      icon: Copy,
      run: ({ node }) => void copyAnnounced(node.clientUrl, t('members.copied.endpoint')),
    },
  ];
  return { ...useActions('local.node', all), possible };
}
