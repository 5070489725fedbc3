import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { HashComparison } from '@shared/contract/storage';
import { quorumOf } from '@shared/etcd/quorum';
import { computed, shallowRef, watch } from 'vue';
import { usePendingActions } from '../actions/pending-actions';
import { useConnection } from '../connection/current';
import { inTurn } from '../i18n/list';
import { t } from '../i18n/text';
import { engine } from '../rpc/engine';
import { formatNumber } from '../words/format';
import { namesOf } from './alarms';

/** `partial`: those that were asked agree, but not all voters were. */
interface Verdict {
  readonly kind: 'agree' | 'partial' | 'differ';
  readonly text: string;
}

/** Compares the members' data on request. The verdict goes when the connection or `subject` changes. */
export function useHashComparison(subject: () => unknown = () => null) {
  const connection = useConnection();
  const underWay = usePendingActions();
  const name = computed(() => `hashes ${JSON.stringify([connection.ref, subject()])}`);
  const verdict = shallowRef<Verdict | null>(null);
  watch(name, () => (verdict.value = null));

  function compare(): void {
    const [to, about] = [connection.ref, name.value];
    if (!to) return;
    verdict.value = null;
    void underWay.run(about, async () => {
      const comparison = await engine.storage.compareHashes({ connection: to });
      if (about === name.value) verdict.value = verdictOf(comparison, to.kind);
    });
  }
  return { verdict, compare, isBusy: computed(() => underWay.busy(name.value)) };
}

/** Says whose data differs from that of a majority of all voters, which may be more than those that were asked. */
function verdictOf(
  { hashes, voters, revision, isMixed }: HashComparison,
  kind: ConnectionRef['kind'],
): Verdict {
  const groups = [...new Set(hashes.map(({ hash }) => hash))].map((one) =>
    hashes.filter(({ hash }) => hash === one),
  );
  if (groups.length === 1) {
    if (hashes.length >= voters)
      return { kind: 'agree', text: t('members.hashes.allAgree', { revision: formatNumber(revision) }) };
    const agree = t('members.hashes.someAgree', { members: namesOf(hashes) }, hashes.length);
    return { kind: 'partial', text: inTurn([agree, t('members.hashes.again')]) };
  }
  const differ = (finding: string, advice: string): Verdict => ({
    kind: 'differ',
    text: inTurn([finding, isMixed ? t('members.hashes.mixed') : advice]),
  });
  const majority = groups.find(({ length }) => length >= quorumOf(voters));
  if (!majority)
    return differ(
      t('members.hashes.noMajority', { groups: groups.map(namesOf).join(' | ') }),
      t(hashes.length < voters ? 'members.hashes.again' : `members.hashes.choose.${kind}`),
    );
  const others = hashes.filter((each) => !majority.includes(each));
  return differ(
    t('members.hashes.differs', { majority: namesOf(majority), others: namesOf(others) }),
    t(`members.hashes.replace.${kind}`, {}, others.length),
  );
}
