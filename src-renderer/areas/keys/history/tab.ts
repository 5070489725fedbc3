import { toText } from '@shared/bytes';
import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import { useKeys } from '../view/store';

/** Whether the open key shows its value or its history. Each key opens with its value, because a history costs etcd more. */
export const useKeyTab = defineStore('keys.tab', () => {
  const keys = useKeys();
  const tab = ref('value');
  const open = computed(() => {
    const selection = keys.view?.selection.value;
    return selection && `${keys.id} ${toText(selection.path)}`;
  });
  watch(open, () => (tab.value = 'value'), { flush: 'sync' });

  /** Opens a key with its history. */
  function showHistory(path: Uint8Array): void {
    keys.view?.select({ kind: 'key', path });
    tab.value = 'history';
  }
  return { tab, showHistory };
});
