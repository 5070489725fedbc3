import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { usePendingActions } from '../../../actions/pending-actions';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import { actions } from './actions';
import { isRecovered } from './recovered';
import { showConnection } from '../../../navigation/show-connection';
import { openClusterTab } from '../../../navigation/cluster-tab';
import { useClusterFeed } from '../../../connection/local-feed';
import type { Outcome } from '../../../rpc/outcome';
import { announceFailure } from '../../../words/announce';

/** What a dialog asks about a cluster. */
export type ClusterQuestion =
  | 'rename'
  | 'duplicate'
  | 'etcd'
  | 'tuning'
  | 'addNode'
  | 'recover'
  | 'restore'
  | 'split'
  | 'links'
  | 'signIn'
  | 'remove';
/** What a dialog asks about one of its nodes. */
export type NodeQuestion = 'nodeData' | 'moveNode' | 'replaceNode' | 'removeNode';

export type Question =
  | { readonly about: ClusterQuestion | 'share'; readonly cluster: string }
  | { readonly about: NodeQuestion; readonly cluster: string; readonly node: string }
  /** Before `end` stops or kills nodes that run on deleted data. */
  | { readonly about: 'lastCopy'; readonly cluster: string; readonly end: () => unknown };

/** The local clusters, live, which one the window shows, and all actions on them. */
export const useClusters = defineStore('clusters', () => {
  const feed = useClusterFeed();
  const connection = useConnection();
  const current = computed(() => connection.cluster);

  /** Shows this cluster and its ring, now or as soon as it is known; this window remembers it. */
  function select(id: string): void {
    showConnection({ kind: 'local', cluster: id });
    openClusterTab('overview');
  }

  const { busy, act, run } = usePendingActions();

  const createOpen = ref(false);
  /** Opens the dialog that creates a cluster, wherever the user is. */
  function openCreate(): void {
    createOpen.value = true;
  }
  /** The dialog that asks about a cluster before an action; null when none is open. */
  const asking = shallowRef<Question | null>(null);
  // Back or a notification can lead elsewhere, and the dialogs know only the members of the cluster that is shown.
  watch(
    () => current.value?.id,
    (_now, before) => {
      if (asking.value?.cluster === before) asking.value = null;
    },
  );
  // A later node can get the name of a removed one, so a question ends with its node.
  watch(
    () => feed.clusters,
    (all) => {
      const question = asking.value;
      if (!question || !('node' in question)) return;
      const nodes = all.find(({ id }) => id === question.cluster)?.nodes ?? [];
      if (!nodes.some(({ name }) => name === question.node)) asking.value = null;
    },
  );

  /** A dialog shows why its action failed. When it was closed meanwhile, a toast does. */
  async function actForDialog<T>(name: string, action: () => Promise<T>): Promise<Outcome<T>> {
    const openDialog = () => (createOpen.value ? 'create' : asking.value);
    const dialog = openDialog();
    const outcome = await act(name, action);
    const wasClosed = dialog !== null && dialog !== openDialog();
    if (wasClosed && !outcome.ok && outcome.error !== null)
      announceFailure(outcome.error, isRecovered(outcome.error) ? t('local.recovery.inPart') : undefined);
    return outcome;
  }

  /** The node whose details are open; null follows the leader. */
  const selectedNode = ref<string | null>(null);
  watch(
    () => connection.ref,
    () => (selectedNode.value = null),
  );

  return {
    state: computed(() => feed.state),
    failure: computed(() => feed.failure),
    /** Why the clusters are unavailable, bugs included; null while they are available. */
    error: computed(() => feed.error),
    stale: computed(() => feed.stale),
    clusters: computed(() => feed.clusters),
    /** The current cluster; null for none, and while a remote connection is shown. */
    current,
    select,
    busy,
    act,
    createOpen,
    openCreate,
    asking,
    selectedNode,
    ...actions({ busy, act: actForDialog, run, select }),
  };
});
