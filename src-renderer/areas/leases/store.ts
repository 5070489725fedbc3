import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { LeasesStatus } from '@shared/contract/leases';
import { leaseText } from '@shared/lease-id';
import { defineStore } from 'pinia';
import { computed, reactive, ref } from 'vue';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';
import { asConfirmed } from '../../rpc/wire';
import { announceFailure, copyAnnounced } from '../../words/announce';
import { useConnection } from '../../connection/current';
import { useLostQuorum } from '../../members/lost-quorum';
import { providePlaceParts } from '../../navigation/place-parts';
import { readId } from './lease-id';

type Failing = Extract<LeasesStatus['phase'], { kind: 'failing' }>;

/** The leases of the window's connection: how they are listed, and the actions on them. */
export const useLeases = defineStore('leases', () => {
  const shown = useConnection();
  const connection = computed(() => shown.ref);
  const feed = useLiveOf(
    () => connection.value,
    (to, signal) => engine.leases.status({ connection: to }, { signal }),
  );
  const lostQuorum = useLostQuorum();
  /** The engine's calls may wait for hung members long after the quorum is known to be lost. */
  const leaderless = computed<Failing | null>((before) => {
    const failure = lostQuorum.value;
    return failure && (before ?? { kind: 'failing', since: new Date().toISOString(), failure });
  });
  const state = computed(() => {
    const [now, phase] = [feed.state.value, leaderless.value];
    return phase && now?.phase.kind === 'live' ? { ...now, phase } : now;
  });
  const ended = computed(
    () => feed.state.value?.keepAlives.filter((each) => each.state.kind === 'ended') ?? [],
  );

  const search = ref('');
  /** The `newLeaderAt` whose notice was dismissed. */
  const seenLeaderAt = ref<string | null>(null);

  /** The lease whose details are open; only valid for its connection. */
  const chosen = ref<{ readonly connection: string; readonly id: string } | null>(null);
  const selected = computed({
    get: () => (chosen.value?.connection === JSON.stringify(connection.value) ? chosen.value.id : null),
    set: (id: string | null) => {
      chosen.value = id === null ? null : { connection: JSON.stringify(connection.value), id };
    },
  });

  providePlaceParts('leases', {
    now: () => (selected.value === null ? {} : { lease: leaseText(selected.value) }),
    steps: ['lease'],
    show({ lease }, on) {
      const read = readId(lease ?? '', 'hex');
      if (read.kind !== 'wrong')
        chosen.value = read.kind === 'id' ? { connection: JSON.stringify(on), id: read.id } : null;
    },
  });

  const underWay = reactive(new Set<string>());
  /**
   * For a button: runs one action of a name at a time, and shows a failure as a toast. Returns whether it
   * succeeded.
   */
  async function act(name: string, action: () => Promise<unknown>): Promise<boolean> {
    if (underWay.has(name)) return false;
    underWay.add(name);
    try {
      await action();
      return true;
    } catch (error) {
      announceFailure(error);
      return false;
    } finally {
      underWay.delete(name);
    }
  }
  const onLease = (
    name: string,
    id: string,
    run: (lease: { connection: ConnectionRef; id: string }) => Promise<unknown>,
    to = connection.value,
  ) => (to ? act(`${name} ${id}`, () => run({ connection: to, id })) : Promise.resolve(false));

  return {
    connection,
    state,
    error: feed.error,
    stale: feed.stale,
    /** Whether the engine or all members are out of reach. */
    isUnanswered: computed(() => feed.stale.value || state.value?.phase.kind === 'failing'),
    ended,
    search,
    seenLeaderAt,
    selected,
    /** Whether an action of this name (`renew`, `keep`) is running on that lease. */
    busy: (name: string, id: string) => underWay.has(`${name} ${id}`),
    keepAliveOnce: (id: string) => onLease('renew', id, (lease) => engine.leases.keepAliveOnce(lease)),
    keepAlive: (id: string) => onLease('keep', id, (lease) => engine.leases.keepAlive(lease)),
    /** For a lease that the user has just granted with "Keep alive", and so has confirmed. */
    keepGrantedAlive: (id: string, at: ConnectionRef) =>
      onLease('keep', id, (lease) => engine.leases.keepAlive(lease, asConfirmed()), at),
    stopKeepAlive: (id: string) => onLease('keep', id, (lease) => engine.leases.stopKeepAlive(lease)),
    copyId: (id: string) => copyAnnounced(leaseText(id), t('leases.idCopied')),
  };
});
