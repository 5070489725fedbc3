import type { Cluster } from '@shared/contract/local';
import type { OpenSnapshot, RemoteConnection } from '@shared/contract/connections';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { engine } from '../rpc/engine';
import { useLiveOf } from '../rpc/live';
import { useLocks } from './locks';
import { useClusterFeed } from './local-feed';
import { chooseConnection, isSameConnection } from './choice';
import { colourOf, connectionColour } from './colour';
import { useRemotes } from './remotes';
import { storedSelection, storeSelection } from './selection';

/** A connection of the window, as lists show it. */
export type Connection =
  | {
      readonly kind: 'local';
      readonly ref: ConnectionRef;
      readonly name: string;
      /** CSS colour of its mark. */
      readonly colour: string;
      readonly cluster: Cluster;
    }
  | {
      readonly kind: 'remote';
      readonly ref: ConnectionRef;
      readonly name: string;
      readonly colour: string;
      readonly remote: RemoteConnection;
    }
  | {
      readonly kind: 'snapshot';
      readonly ref: ConnectionRef;
      readonly name: string;
      readonly colour: string;
      readonly snapshot: OpenSnapshot;
    };

/** In the escaped notation of keys; '' for none. */
export function namespaceOf(each: Connection): string {
  if (each.kind === 'local') return '';
  return each.kind === 'remote' ? each.remote.namespace : each.snapshot.namespace;
}

/**
 * The connection this window shows. Every area that acts on etcd takes `ref` from here and shows nothing
 * while it is null. Each window has its own; a new window starts with the last one chosen in any window.
 */
export const useConnection = defineStore('connection', () => {
  const feed = useClusterFeed();
  const remotes = useRemotes();
  const locks = useLocks();

  const connections = computed<readonly Connection[]>(() => [
    ...feed.clusters.map((cluster) => ({
      kind: 'local' as const,
      ref: { kind: 'local' as const, cluster: cluster.id },
      name: cluster.name,
      colour: connectionColour(cluster.id),
      cluster,
    })),
    ...remotes.connections.map((remote) => ({
      kind: 'remote' as const,
      ref: { kind: 'remote' as const, id: remote.id },
      name: remote.name,
      colour: colourOf(remote.colour),
      remote,
    })),
    ...remotes.snapshots.map((snapshot) => ({
      kind: 'snapshot' as const,
      ref: { kind: 'remote' as const, id: snapshot.id },
      name: snapshot.name,
      colour: colourOf('grey'),
      snapshot,
    })),
  ]);

  const wanted = shallowRef(storedSelection());
  const shown = shallowRef<ConnectionRef | null>(null);
  watch(
    [() => feed.state, () => remotes.connections, () => remotes.snapshots, () => remotes.told, wanted],
    () => {
      const known = {
        clusters: feed.state?.clusters ?? null,
        remotes: remotes.told ? [...remotes.connections, ...remotes.snapshots] : null,
      };
      const chosen = chooseConnection(known, wanted.value, shown.value);
      if (!isSameConnection(chosen, shown.value)) shown.value = chosen;
    },
    { immediate: true, flush: 'sync' },
  );
  const current = computed(
    () => connections.value.find(({ ref }) => isSameConnection(ref, shown.value)) ?? null,
  );

  const lastCluster = shallowRef<ConnectionRef | null>(null);
  watch(current, (now) => now && now.kind !== 'snapshot' && (lastCluster.value = now.ref), {
    immediate: true,
  });

  /** Shows this connection, now or as soon as it is known. */
  function select(ref: ConnectionRef): void {
    wanted.value = presentOf(ref);
    storeSelection(wanted.value);
  }

  const find = (ref: ConnectionRef) =>
    connections.value.find((each) => isSameConnection(each.ref, presentOf(ref)));

  /** Whether a connection is known to exist no more. One that cannot be read now may still exist. */
  function isRemoved(ref: ConnectionRef): boolean {
    if (find(ref)) return false;
    if (ref.kind === 'local') return feed.state?.unreadable.length === 0;
    return remotes.told && remotes.problem === null && remotes.error === null;
  }

  /** Whether a connection refuses writes now: it is a snapshot, or read-only and not unlocked. */
  function isReadOnly(ref: ConnectionRef): boolean {
    const found = find(ref);
    if (found?.kind === 'snapshot') return true;
    return found?.kind === 'remote' && locks.accessOf(found.remote) === 'read-only';
  }

  const rights = useLiveOf(
    () => (current.value === null ? null : shown.value),
    (connection, signal) => engine.guards.rights({ connection }, { signal }),
  );

  return {
    /**
     * null until the connections are known, and when there are none: see `ready`. Stays the same object while
     * the same connection is shown, so watchers can rely on identity.
     */
    ref: computed(() => (current.value === null ? null : shown.value)),
    current,
    /** The connection that was shown last and is no snapshot. */
    lastCluster,
    name: computed(() => current.value?.name ?? ''),
    colour: computed(() => current.value?.colour ?? null),
    kind: computed(() => current.value?.kind ?? null),
    /** The local cluster on display; null for a remote one. */
    cluster: computed(() => (current.value?.kind === 'local' ? current.value.cluster : null)),
    remote: computed(() => (current.value?.kind === 'remote' ? current.value.remote : null)),
    /** The snapshot file on display. `cluster` and `remote` are null then, although `ref` is a remote one. */
    snapshot: computed(() => (current.value?.kind === 'snapshot' ? current.value.snapshot : null)),
    /** See `isReadOnly`. Controls ask `writeRefusal`, which has the sentence. */
    readOnly: computed(() => shown.value !== null && isReadOnly(shown.value)),
    /** What etcd lets the connection's user do; null while that is not known. */
    rights: computed(() => (rights.state.value?.kind === 'unknown' ? null : rights.state.value)),
    /** Whether all connections are known. */
    ready: computed(() => feed.state !== null && remotes.told),
    connections,
    /** Looks up any connection; undefined for one that is not known. */
    find,
    isRemoved,
    isReadOnly,
    select,
  };
});
