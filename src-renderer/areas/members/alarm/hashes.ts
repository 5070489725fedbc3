import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { MemberStatus } from '@shared/contract/members';
import { quorumOf } from '@shared/etcd/quorum';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { namesOf } from '../../../members/alarms';

/** The hash of a voter's data. */
export interface MemberHash {
  readonly name: string;
  readonly hash: number;
}

/** The members whose hashes can be compared. One that has yet to apply the others' writes has another hash, although it is healthy. */
export function upToDate<M extends MemberStatus>(members: readonly M[]): readonly M[] {
  const isAhead = (one: M, other: M) =>
    (['revision', 'raftAppliedIndex'] as const).every(
      (count) => BigInt(one[count] ?? 0) > BigInt(other[count] ?? 0),
    );
  return members.filter((member) => !members.some((other) => isAhead(other, member)));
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
    if (hashes.length >= voters) return t('members.alarm.hashes.allAgree');
    const agree = t('members.alarm.hashes.someAgree', { members: namesOf(hashes) }, hashes.length);
    return inTurn([agree, t('members.alarm.hashes.again')]);
  }
  if (!majority) {
    const next = hashes.length < voters ? 'again' : (`choose.${kind}` as const);
    return inTurn([
      t('members.alarm.hashes.noMajority', { groups: groups.map(namesOf).join(' | ') }),
      t(`members.alarm.hashes.${next}`),
    ]);
  }
  const others = hashes.filter((each) => !majority.includes(each));
  const named = { majority: namesOf(majority), others: namesOf(others) };
  return inTurn([
    t('members.alarm.hashes.differs', named),
    t(`members.alarm.hashes.replace.${kind}`, {}, others.length),
  ]);
}
