import type { FailureValue } from '@shared/contract/base/failures';
import type { ConnectionDraft } from '@shared/contract/connections';
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { t } from '../i18n/text';
import { useLive } from '../rpc/live';
import type { Outcome } from '../rpc/outcome';
import { engine } from '../rpc/engine';
import { showToast } from '../ui/overlays/toast';
import { noteSaved } from './saved';

/** The open dialog, and the connection it is about. */
export type Question =
  | { readonly about: 'create' }
  /** `cause` is the failure that asks for a secret other than the etcd password. */
  | { readonly about: 'signIn'; readonly id: string; readonly cause?: FailureValue }
  /** Without `file`, the dialog asks for one. */
  | { readonly about: 'import'; readonly file?: File }
  /** `id` names the connection that is chosen at first; without it, all are. */
  | { readonly about: 'export'; readonly id?: string }
  | { readonly about: 'edit' | 'remove'; readonly id: string };

/** The connections to remote clusters, live, and the actions on them. */
export const useRemotes = defineStore('remotes', () => {
  const feed = useLive((signal) => engine.connections.watch({}, { signal }));
  const connections = computed(() => feed.state.value?.connections ?? []);
  const snapshots = computed(() => feed.state.value?.snapshots ?? []);
  /** Whether the list has arrived, or has failed to load. */
  const told = computed(() => feed.state.value !== null || feed.error.value !== null);
  const problem = computed(() => feed.state.value?.problem ?? null);
  const secretsKept = computed(() => feed.state.value?.secretsKept ?? true);
  // The engine learns this only when it first needs the store, which is too late for the form's hint.
  watch(feed.state, (now, before) => {
    if (!before?.secretsKept || now?.secretsKept !== false) return;
    showToast({ tone: 'warn', title: t('settings.noSecretStore'), text: t('settings.noSecretStoreText') });
  });

  const asking = shallowRef<Question | null>(null);

  return {
    connections,
    /** The snapshot files that are open. */
    snapshots,
    told,
    /** Why saved connections are not listed and none can be saved; null when all is well. */
    problem,
    /** Whether passwords are kept after the engine ends. */
    secretsKept,
    error: feed.error,
    asking,
    /** Creates a connection (`id` null) or changes an existing one. Contacts no endpoint. */
    save: (id: string | null, draft: ConnectionDraft) =>
      outcomeOf(async () => {
        const saved = await engine.connections.save({ id, draft });
        if (id !== null) noteSaved();
        return saved;
      }),
    remove: (id: string) => outcomeOf(() => engine.connections.remove({ id })),
  };
});

async function outcomeOf<T>(action: () => Promise<T>): Promise<Outcome<T>> {
  try {
    return { ok: true, value: await action() };
  } catch (error) {
    return { ok: false, error };
  }
}
