import { watch } from 'vue';
import { registerCommands, type Command } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import { provideClusterTabPlace } from '../../navigation/cluster-tab';
import { useDock } from '../../navigation/dock';
import { isPresenting, startPresenting, stopPresenting } from '../../navigation/presenting';

/** Registers the commands for the members of the current connection. */
export function registerMemberCommands(): void {
  const connection = useConnection();
  const members = useMembers();
  provideClusterTabPlace();
  // The stage needs a cluster, and has no dock.
  const hasCluster = () => connection.ref !== null && !connection.snapshot;
  watch(
    () => connection.ready && !hasCluster(),
    (hasNone) => hasNone && stopPresenting(),
    { immediate: true },
  );
  watch(useDock().asked, stopPresenting);

  registerCommands((): readonly Command[] => {
    return [
      {
        id: 'members.refresh',
        title: t('members.command.refresh'),
        group: t('members.title'),
        shortcut: 'F5',
        enabled: hasCluster,
        run: () => void members.refresh(),
      },
      {
        id: 'members.present',
        title: t(isPresenting.value ? 'members.stage.leave' : 'members.stage.present'),
        group: t('members.title'),
        shortcut: 'F11',
        otherShortcut: isPresenting.value ? 'Escape' : undefined,
        enabled: hasCluster,
        run: isPresenting.value ? stopPresenting : startPresenting,
      },
    ];
  });
}
