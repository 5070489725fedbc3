import { computed, type ComputedRef } from 'vue';
import { isSameConnection } from '../../connection/choice';
import { type Connection, useConnection } from '../../connection/current';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import { transportState } from '../../rpc/engine';
import { shortened } from '../../words/format';
import { clusterWord } from '../status/cluster-word';

/** The etcd version of the shown connection, or several during a rolling upgrade; '' while it is not known. */
export function useShownVersion(): ComputedRef<string> {
  const connection = useConnection();
  const members = useMembers();
  return computed(() => {
    const { cluster } = connection;
    const answered = (members.state?.rows ?? []).flatMap(({ status, failure, isUnlisted, hidStatus }) =>
      // A local node that is down gets the cluster's etcd at its next start.
      status && !isUnlisted && !hidStatus && !(cluster && failure) ? status.version : [],
    );
    if (answered.length === 0) return cluster?.version ?? '';
    return shortened(formatList([...new Set(answered)].sort()), 40);
  });
}

/** A connection's state in a word or two; '' when it is not known: only the members of the shown one are polled. */
export function useConnectionState(): (each: Connection) => string {
  const connection = useConnection();
  const members = useMembers();

  return (each) => {
    if (transportState.value === 'lost') return '';
    if (each.kind === 'local') {
      const word = clusterWord(each.cluster);
      return t(`shell.connection.${word.kind}`, 'up' in word ? { up: word.up, total: word.total } : {});
    }
    if (!members.state || !isSameConnection(each.ref, connection.ref)) return '';
    const { outage, answering, up, total } = members.state.health;
    if (outage) return t(`shell.connection.${outage === 'unreachable' ? 'dead' : outage}`);
    return answering > 0 ? t('shell.connection.partly', { up, total }) : '';
  };
}
