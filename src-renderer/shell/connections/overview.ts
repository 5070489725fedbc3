import type { Glance } from '@shared/contract/members';
import { isRunning } from '@shared/local/running';
import { computed, onScopeDispose, ref } from 'vue';
import { nameOf } from '../../connection/choice';
import type { Connection } from '../../connection/current';
import { t } from '../../i18n/text';
import { alarmsText } from '../../members/alarms';
import { toneOf } from '../../members/health-tone';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';
import { formatDateTime } from '../../words/format';
import { localState, remoteState, versionsText } from './connection-state';

/** What is known of a connection besides its record. A text is '' while it is not known. */
export interface Known {
  readonly state: string;
  /** A class for `state`. */
  readonly tone: string;
  readonly leader: string;
  readonly version: string;
  /** Bytes. */
  readonly dbSize: number | null;
  readonly alarms: string;
}

const NOTHING: Known = {
  state: '',
  tone: 'text-ink-muted',
  leader: '',
  version: '',
  dbSize: null,
  alarms: '',
};

/** Follows all connections until the effect scope ends, and pauses while the window is hidden. */
export function useOverview(): (each: Connection) => Known {
  const isHidden = ref(document.hidden);
  const note = () => (isHidden.value = document.hidden);
  document.addEventListener('visibilitychange', note);
  onScopeDispose(() => document.removeEventListener('visibilitychange', note));
  const feed = useLiveOf(
    () => (isHidden.value ? null : true),
    (_, signal) => engine.members.overview({}, { signal }),
  );
  const glances = computed(
    () => new Map(feed.state.value?.map(({ connection, glance }) => [nameOf(connection), glance])),
  );
  return (each) => {
    if (feed.stale.value) return NOTHING;
    return knownOf(each, glances.value.get(nameOf(each.ref)));
  };
}

/** `glance` is undefined until the cluster has been asked, and null when it cannot be. */
function knownOf(each: Connection, glance: Glance | null | undefined): Known {
  if (each.kind === 'local') {
    const own = {
      state: localState(each),
      version: versionsText(glance?.versions ?? [], each.cluster.version),
    };
    return { ...(glance && isRunning(each.cluster) ? figuresOf(glance) : NOTHING), ...own };
  }
  if (each.kind === 'snapshot') {
    const { snapshot } = each;
    return {
      ...NOTHING,
      state: formatDateTime(snapshot.modifiedAt),
      version: snapshot.etcd ?? '',
      dbSize: snapshot.size,
    };
  }
  if (glance === null) return { ...NOTHING, state: t('shell.connection.unusable'), tone: 'text-danger' };
  const state = glance && remoteState(glance);
  return state ? { ...figuresOf(glance), state } : { ...NOTHING, state: t('shell.connection.asking') };
}

function figuresOf(glance: Glance): Omit<Known, 'state'> {
  const { leader, isLeaderHidden, isDivided, outage, answering, versions, dbSize, alarms } = glance;
  const isTold = answering > 0 && !isLeaderHidden && !isDivided && outage === null;
  return {
    tone: outage === 'signIn' ? 'text-warn' : toneOf(glance),
    leader: leader ?? (isTold ? t('shell.connection.noLeader') : ''),
    version: versionsText(versions),
    dbSize,
    alarms: alarmsText(alarms),
  };
}
