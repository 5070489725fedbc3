import type { OpenSnapshot } from '@shared/contract/connections';
import type { Glance } from '@shared/contract/members';
import { glanceOf, versionsOf } from '@shared/health/glance';
import { computed, type ComputedRef } from 'vue';
import { isSameConnection } from '../../connection/choice';
import { type Connection, useConnection } from '../../connection/current';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import { transportState } from '../../rpc/engine';
import { formatDateTime, formatNumber, shortened } from '../../words/format';
import { clusterWord } from '../status/cluster-word';

/** The etcd version of the shown connection, or several during a rolling upgrade; '' while it is not known. */
export function useShownVersion(): ComputedRef<string> {
  const connection = useConnection();
  const members = useMembers();
  return computed(() => {
    const { cluster } = connection;
    return versionsText(members.state ? versionsOf(members.state, cluster !== null) : [], cluster?.version);
  });
}

/** What a snapshot is, in place of a cluster's version and state. */
export function snapshotText({ revision, modifiedAt }: OpenSnapshot): string {
  return t('shell.connection.snapshot', {
    revision: formatNumber(revision),
    date: formatDateTime(modifiedAt),
  });
}

/** `configured` is the version of a local cluster, which counts while none of its nodes answers. */
export function versionsText(versions: readonly string[], configured = ''): string {
  return versions.length > 0 ? shortened(formatList(versions), 40) : configured;
}

/** A connection's state in a word or two; '' when it is not known: only the members of the shown one are polled. */
export function useConnectionState(): (each: Connection) => string {
  const connection = useConnection();
  const members = useMembers();

  return (each) => {
    if (transportState.value === 'lost') return '';
    if (each.kind === 'local') return localState(each);
    if (!members.state || !isSameConnection(each.ref, connection.ref)) return '';
    return remoteState(glanceOf(members.state, false));
  };
}

export function localState({ cluster }: Extract<Connection, { kind: 'local' }>): string {
  const word = clusterWord(cluster);
  return t(`shell.connection.${word.kind}`, 'up' in word ? { up: word.up, total: word.total } : {});
}

/** '' while no endpoint has answered or failed. */
export function remoteState({ isDivided, outage, answering, up, total, unasked }: Glance): string {
  if (isDivided) return t('shell.connection.divided');
  if (outage) return t(`shell.connection.${outage === 'unreachable' ? 'dead' : outage}`);
  if (answering === 0) return '';
  return t(unasked > 0 ? 'shell.connection.unknown' : 'shell.connection.partly', { up, total, unasked });
}
