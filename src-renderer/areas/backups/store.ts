import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import { isSameConnection } from '../../connection/choice';
import { openClusterTab } from '../../navigation/cluster-tab';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import { downloadUrl } from '../../ui/files';
import { announceFailure } from '../../words/announce';

/** The backups and schedules of all connections, live, and which of their dialogs is open. */
export const useBackups = defineStore('backups', () => {
  const feed = useLive((signal) => engine.backups.watch({}, { signal }));
  const all = computed(() => feed.state.value?.backups ?? []);
  const schedules = computed(() => feed.state.value?.schedules ?? []);
  /** Whether the list is to be scrolled into view. */
  const isWanted = ref(false);

  /** Opens the Storage tab at the backups. */
  function show(): void {
    isWanted.value = true;
    openClusterTab('storage');
  }

  return {
    isWanted,
    show,
    all,
    schedules,
    isKnown: computed(() => feed.state.value !== null),
    folder: computed(() => feed.state.value?.folder ?? ''),
    /** Why the list is unavailable, or could not be read; null when all is well. */
    problem: computed(() => feed.failure.value ?? feed.error.value ?? feed.state.value?.problem ?? null),
    isAllOpen: ref(false),
    /** The connection whose schedule is being edited. */
    scheduling: shallowRef<ConnectionRef | null>(null),
    of: (to: ConnectionRef) => all.value.filter(({ connection }) => isSameConnection(connection, to)),
    scheduleOf: (to: ConnectionRef) =>
      schedules.value.find(({ connection }) => isSameConnection(connection, to)) ?? null,
    /** Lets the engine look which files are still there. */
    check: () => void engine.backups.check().catch(announceFailure),
    download: (backup: string) =>
      engine.backups
        .download({ backup })
        .then(({ url }) => downloadUrl(url))
        .catch(announceFailure),
  };
});
