import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { quorumOf } from '@shared/etcd/quorum';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { namesOf } from '../../../members/alarms';

/** The hash of a voter's data. */
export interface MemberHash {
  readonly name: string;
  readonly hash: number;
}

/** Says whose data differs from that of a majority of all `voters`, which may be more than those that were asked. */
export function verdictOf(
  hashes: readonly MemberHash[],
  voters: number,
  kind: ConnectionRef['kind'],
): string {
  const groups = [...new Set(hashes.map(({ hash }) => hash))].map((one) =>
    hashes.filter(({ hash }) => hash === one),
  );
  const majority = groups.find(({ length }) => length >= quorumOf(voters));
  if (groups.length === 1) {
    const key = hashes.length < voters ? 'someAgree' : 'allAgree';
    return t(`members.alarm.hashes.${key}`, { members: namesOf(hashes) }, hashes.length);
  }
  if (!majority) return t('members.alarm.hashes.noMajority', { groups: groups.map(namesOf).join(' | ') });
  const others = hashes.filter((each) => !majority.includes(each));
  const named = { majority: namesOf(majority), others: namesOf(others) };
  return inTurn([
    t('members.alarm.hashes.differs', named),
    t(`members.alarm.hashes.replace.${kind}`, {}, others.length),
  ]);
}
