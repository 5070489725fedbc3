import { GitFork } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { t } from '../../../i18n/text';
import { usePast } from '../view/past';
import { useKeys } from '../view/store';
import { ALL_KEYS, type KeyAction } from '../view/subject';

const TxnDialog = defineAsyncComponent(() => import('./TxnDialog.vue'));

/** The action that opens the transaction builder. It does not count as a write, because a transaction may only read. */
export function useTxnActions(): readonly KeyAction[] {
  const [keys, past] = [useKeys(), usePast()];
  return [
    {
      id: 'transaction',
      title: () => t('txn.action'),
      forAll: () => t('txn.action'),
      hint: () => t('txn.hint'),
      icon: GitFork,
      section: 'new',
      applies: (subject) => subject === ALL_KEYS,
      disabledReason: () => (past.revision === null ? null : t('txn.notInPast')),
      run: () => keys.openDialog(TxnDialog),
    },
  ];
}
