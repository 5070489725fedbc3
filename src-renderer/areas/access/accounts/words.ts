import { formatList } from '../../../i18n/list';
import { type Permission, type Role, ROOT } from '@shared/contract/access';
import { rangeText } from '../../../i18n/range-text';
import { t } from '../../../i18n/text';

/** Such as "Read /app/…". */
export function permissionText(permission: Permission): string {
  return t(`access.permission.on.${permission.access}`, { keys: rangeText(permission) });
}

/** More permissions than this have no room in a row. */
const NAMED = 5;

/** A role's permissions on one line. */
export function permissionsText({ name, permissions }: Role): string {
  if (name === ROOT) return t('access.role.everything');
  const named = permissions.slice(0, NAMED).map(permissionText);
  const more = permissions.length - named.length;
  return formatList([...named, ...(more > 0 ? [t('actions.permitted.more', { n: more })] : [])]);
}
