import { KeyRound, LockKeyhole, LockKeyholeOpen, Plus, Server, Trash2, UserSearch } from '@lucide/vue';
import { type Accounts, ROOT } from '@shared/contract/access';
import type { Component } from 'vue';
import type { Action } from '../../actions/action';
import { useActions } from '../../actions/use-actions';
import { t } from '../../i18n/text';
import DeleteRole from './dialogs/DeleteRole.vue';
import DeleteUser from './dialogs/DeleteUser.vue';
import DisableAuth from './dialogs/DisableAuth.vue';
import EnableAuth from './dialogs/EnableAuth.vue';
import GrantRole from './dialogs/GrantRole.vue';
import HoldersDialog from './dialogs/HoldersDialog.vue';
import NewRole from './dialogs/NewRole.vue';
import NewUser from './dialogs/NewUser.vue';
import PasswordDialog from './dialogs/PasswordDialog.vue';
import PermissionDialog from './dialogs/PermissionDialog.vue';
import ServiceDialog from './dialogs/ServiceDialog.vue';
import type { OpenDialog } from './dialogs/open-dialog';

const BY_ROOT = { writes: true, needs: () => ({ kind: 'root' }) as const };

/** The actions on a cluster's access as a whole, on a user and on a role. The last two take a name. */
export function useAccessActions(accounts: () => Accounts | null, open: OpenDialog) {
  const isOn = () => accounts()?.isAuthEnabled === true;
  const withAccounts = (dialog: Component) => (known: Accounts) => open(dialog, { accounts: known });
  const about = (kind: 'user' | 'role', dialog: Component) => (name: string) =>
    open(dialog, { accounts: accounts(), [kind]: name });

  const ofCluster: readonly Action<Accounts>[] = [
    {
      ...BY_ROOT,
      id: 'newUser',
      section: 'new',
      title: () => t('access.user.new'),
      command: () => t('access.user.new'),
      icon: Plus,
      run: withAccounts(NewUser),
    },
    {
      ...BY_ROOT,
      id: 'newRole',
      section: 'new',
      title: () => t('access.role.new'),
      command: () => t('access.role.new'),
      icon: Plus,
      run: withAccounts(NewRole),
    },
    {
      id: 'holders',
      section: 'ask',
      title: () => t('access.holders.ofAny'),
      command: () => t('access.holders.ofAny'),
      icon: UserSearch,
      run: () => open(HoldersDialog, {}),
    },
    {
      ...BY_ROOT,
      id: 'service',
      section: 'new',
      title: () => t('access.service.open'),
      command: () => t('access.service.open'),
      icon: Server,
      run: () => open(ServiceDialog, {}),
    },
    {
      ...BY_ROOT,
      id: 'enable',
      section: 'auth',
      title: () => t('access.enable.open'),
      command: () => t('access.enable.open'),
      icon: LockKeyhole,
      applies: () => !isOn(),
      run: withAccounts(EnableAuth),
    },
    {
      ...BY_ROOT,
      id: 'disable',
      section: 'auth',
      title: () => t('access.disable.open'),
      command: () => t('access.disable.open'),
      icon: LockKeyholeOpen,
      applies: isOn,
      run: withAccounts(DisableAuth),
    },
  ];

  const ofUser: readonly Action<string>[] = [
    {
      ...BY_ROOT,
      id: 'grantRole',
      section: 'edit',
      title: () => t('access.grant.open'),
      command: () => t('access.grant.command'),
      icon: Plus,
      run: about('user', GrantRole),
    },
    {
      ...BY_ROOT,
      id: 'password',
      section: 'edit',
      title: () => t('access.password.open'),
      command: () => t('access.password.command'),
      icon: KeyRound,
      run: about('user', PasswordDialog),
    },
    {
      ...BY_ROOT,
      id: 'deleteUser',
      section: 'delete',
      title: () => t('access.user.delete'),
      command: () => t('access.user.delete'),
      icon: Trash2,
      destroys: true,
      disabledReason(name) {
        if (!isOn()) return null;
        if (name === ROOT) return t('access.rootIsNeeded');
        return name === accounts()?.self ? t('access.user.isOwn') : null;
      },
      run: about('user', DeleteUser),
    },
  ];

  const ofRole: readonly Action<string>[] = [
    {
      ...BY_ROOT,
      id: 'addPermission',
      section: 'edit',
      title: () => t('access.permission.add'),
      command: () => t('access.permission.add'),
      icon: Plus,
      applies: (name) => name !== ROOT,
      run: about('role', PermissionDialog),
    },
    {
      ...BY_ROOT,
      id: 'deleteRole',
      section: 'delete',
      title: () => t('access.role.delete'),
      command: () => t('access.role.delete'),
      icon: Trash2,
      destroys: true,
      disabledReason: (name) => (name === ROOT && isOn() ? t('access.rootIsNeeded') : null),
      run: about('role', DeleteRole),
    },
  ];

  return {
    cluster: useActions('access', ofCluster),
    user: useActions('access', ofUser),
    role: useActions('access', ofRole),
  };
}
