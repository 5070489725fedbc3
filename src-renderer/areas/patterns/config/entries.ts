import type { Edit, SiteEntry, SiteState } from '@shared/contract/patterns';
import { computed, shallowRef, watch } from 'vue';

type Setting = Pick<SiteEntry, 'value' | 'createRevision' | 'modRevision' | 'lease'>;

interface Save {
  readonly edits: readonly Edit[];
  readonly revision: string;
  /** A later listing replaces the save, because it may be of another history. */
  readonly listedAt: number;
}

/** The keys of a configuration by name. A save counts as soon as etcd acknowledges it, which is before its watch reports it. */
export function useEntries(state: () => SiteState) {
  const saves = shallowRef<readonly Save[]>([]);

  function isAhead({ revision, listedAt }: Save): boolean {
    const now = state();
    const seen = [
      ...now.history.map((each) => each.revision),
      ...now.entries.map((each) => each.modRevision),
    ];
    return listedAt === now.listedAt && seen.every((each) => BigInt(each) < BigInt(revision));
  }
  watch(state, () => (saves.value = saves.value.filter(isAhead)), { flush: 'sync' });

  const entries = computed(() => {
    const all = new Map<string, Setting>(state().entries.map((entry) => [entry.name, entry]));
    for (const { edits, revision } of saves.value.filter(isAhead)) {
      for (const { name, value, lease = all.get(name)?.lease ?? null } of edits) {
        const createRevision = all.get(name)?.createRevision ?? revision;
        if (value === null) all.delete(name);
        else all.set(name, { value, createRevision, modRevision: revision, lease });
      }
    }
    return all;
  });

  function noteSaved(edits: readonly Edit[], revision: string): void {
    saves.value = [...saves.value, { edits, revision, listedAt: state().listedAt }];
  }
  return { entries, noteSaved };
}
