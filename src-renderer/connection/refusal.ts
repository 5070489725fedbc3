import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { t } from '../i18n/text';
import { isSameConnection } from './choice';
import { useConnection } from './current';
import { isMet, type Need } from './needs';

/** Why the current connection would refuse a write, as a sentence; null when it would not, or that is not known. Reactive. */
export function writeRefusal(need?: Need): string | null {
  if (useConnection().snapshot) return t('snapshots.readOnly');
  if (useConnection().readOnly) return t('ui.readOnly');
  return need ? rolesRefusal(need) : null;
}

/** As `writeRefusal`, for any connection. Only the roles on the current one are known. */
export function refusalAt(connection: ConnectionRef, need: Need): string | null {
  const all = useConnection();
  if (all.find(connection)?.kind === 'snapshot') return t('snapshots.readOnly');
  if (all.isReadOnly(connection)) return t('ui.readOnly');
  return isSameConnection(connection, all.ref) ? rolesRefusal(need) : null;
}

/** As `writeRefusal`, but only for the roles of the connection's user. */
export function rolesRefusal(need: Need): string | null {
  const { rights } = useConnection();
  if (rights?.kind !== 'limited') return null;
  const { user, write } = rights;
  if (need.kind === 'root') return t('guards.refusal.root', { user });
  if (write === null || isMet(need, write)) return null;
  if (need.kind === 'writeSome') return t('guards.refusal.some', { user });
  return t(need.range.rangeEnd.length === 0 ? 'guards.refusal.key' : 'guards.refusal.range', { user });
}
