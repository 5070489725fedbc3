import { t } from '../../i18n/text';
import { type Command, registerCommands } from '../../actions/commands';
import { useClusterActions } from './cluster-actions';
import type { NodeView } from '../../members/nodes';
import { useNodeActions } from './node/use-node-actions';
import { useNodes } from './node/use-nodes';
import { useClusters } from './state/clusters';

/** Registers the commands for local clusters, except switching, which the shell registers. */
export function registerLocalCommands(): void {
  const clusters = useClusters();
  const actions = useClusterActions();
  const { nodes } = useNodes();
  const nodeActions = useNodeActions();

  /** All that the menu of a node has. */
  const commandsOfNode = (group: string, view: NodeView) =>
    nodeActions.menu(view).flatMap((item): Command | [] => {
      if (item.kind === 'separator') return [];
      return {
        id: `node.${view.name}.${item.id}`,
        title: t('local.command.onNode', { node: view.name, action: item.label }),
        group,
        searchOnly: true,
        disabledReason: () => nodeActions.disabledReason(item.id, view),
        run: item.run,
      };
    });

  registerCommands(() => {
    const group = t('members.title');
    return [
      {
        id: 'local.new',
        title: t('local.header.new'),
        group,
        shortcut: 'Mod+Alt+N',
        run: () => clusters.openCreate(),
      },
      ...actions.commands(group, clusters.current),
      ...nodes.value.flatMap((view) => commandsOfNode(group, view)),
    ];
  });
}
