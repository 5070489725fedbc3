import type { Accounts } from '@shared/contract/access';
import { failureText } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';

/** Why a new user cannot have this name; null when it can. */
export function userNameMistake({ users }: Accounts, name: string, hasPassword: boolean): string | null {
  if (hasPassword && name.includes(':')) return t('access.user.colon');
  return users.some((user) => user.name === name)
    ? failureText({ code: 'USER_EXISTS', data: { name } }).what
    : null;
}

/** Why a new role cannot have this name; null when it can. */
export function roleNameMistake({ roles }: Accounts, name: string): string | null {
  return roles.some((role) => role.name === name)
    ? failureText({ code: 'ROLE_EXISTS', data: { name } }).what
    : null;
}
