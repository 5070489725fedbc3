import { CopyPlus, X } from '@lucide/vue';
import { type Actions, useActions } from '../../actions/use-actions';
import { isSameConnection } from '../../connection/choice';
import { type Connection, useConnection } from '../../connection/current';
import { rolesRefusal } from '../../connection/refusal';
import { askToClone } from '../../connection/snapshots';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { announceFailure } from '../../words/announce';

/** Cloning a remote cluster or a snapshot, and closing a snapshot. */
export function useSnapshotActions(): Actions<Connection> {
  const all = useConnection();
  return useActions('snapshots', [
    {
      id: 'clone',
      section: 'clone',
      title: () => t('snapshots.clone.action'),
      command: () => t('snapshots.clone.command'),
      icon: CopyPlus,
      applies: ({ kind }) => kind !== 'local',
      // etcd gives its snapshot only to root.
      disabledReason: ({ kind }) => (kind === 'remote' ? rolesRefusal({ kind: 'root' }) : null),
      run: ({ ref }) => askToClone({ connection: ref }),
    },
    {
      id: 'close',
      section: 'close',
      title: () => t('snapshots.close'),
      command: () => t('snapshots.closeCommand'),
      icon: X,
      applies: ({ kind }) => kind === 'snapshot',
      run: ({ ref }) => {
        if (all.lastCluster && isSameConnection(ref, all.ref)) all.select(all.lastCluster);
        if (ref.kind === 'remote') engine.snapshots.close({ id: ref.id }).catch(announceFailure);
      },
    },
  ]);
}
