import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type Flaw, MAX_TEXT, type Transaction } from '@shared/contract/txn';
import { defineStore } from 'pinia';
import { reactive, ref, shallowRef, watch } from 'vue';
import { nameOf } from '../../../connection/choice';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { type Form, formOf, newForm } from './form';
import { filled, readForm, type RowMistake } from './read-form';
import { mistakeText, operationText } from './words';

export const MODES = ['builder', 'text'] as const;
type Mode = (typeof MODES)[number];

/** Only the form or only the text counts, as `mode` says. */
interface Draft {
  mode: Mode;
  form: Form;
  text: string;
}

/** The draft of each connection, which outlasts its dialog. */
const useDrafts = defineStore('txnDrafts', () => {
  const drafts = new Map<string, Draft>();
  function draftOf(connection: ConnectionRef): Draft {
    const draft =
      drafts.get(nameOf(connection)) ?? reactive<Draft>({ mode: 'builder', form: newForm(), text: '' });
    drafts.set(nameOf(connection), draft);
    return draft;
  }
  return { draftOf };
});

export function isEmpty({ comparisons, success, failure }: Transaction): boolean {
  return comparisons.length + success.length + failure.length === 0;
}

/** The transaction that is being written for a connection, and what is wrong with it. An edit clears the mistakes. */
export function useDraft(connection: ConnectionRef) {
  const draft = useDrafts().draftOf(connection);
  const rowMistakes = shallowRef<ReadonlyMap<number, RowMistake>>(new Map());
  /** What is wrong with the text, or with the whole. */
  const problem = ref<string | null>(null);
  watch(
    draft,
    () => {
      rowMistakes.value = new Map();
      problem.value = null;
    },
    { flush: 'sync' },
  );

  /** null when it has mistakes, which are then shown. */
  async function read(): Promise<Transaction | null> {
    if (draft.mode === 'builder') {
      const { transaction, mistakes } = readForm(draft.form);
      rowMistakes.value = mistakes;
      return mistakes.size === 0 ? transaction : null;
    }
    if (draft.text.length > MAX_TEXT) {
      problem.value = t('txn.tooLong', { mib: MAX_TEXT / 2 ** 20 });
      return null;
    }
    const reading = await engine.txn.fromText({ text: draft.text });
    if ('transaction' in reading) return reading.transaction;
    problem.value = t('txn.atLine', { line: reading.mistake.line, what: mistakeText(reading.mistake) });
    return null;
  }

  /** Stays in its mode while it has mistakes. */
  async function switchTo(mode: Mode): Promise<void> {
    const transaction = mode === draft.mode ? null : await read();
    if (!transaction) return;
    if (mode === 'builder') draft.form = isEmpty(transaction) ? newForm() : formOf(transaction);
    else draft.text = isEmpty(transaction) ? '' : (await engine.txn.toText({ transaction })).text;
    draft.mode = mode;
  }

  function showFlaw({ branch, index, reason }: Flaw, transaction: Transaction): void {
    const mistake = { reason, found: '' };
    const [row, operation] = [filled(draft.form)[branch][index], transaction[branch][index]];
    if (draft.mode === 'builder' && row) rowMistakes.value = new Map([[row.id, mistake]]);
    else if (operation) problem.value = `${operationText(operation)}: ${mistakeText(mistake)}`;
  }

  function clear(): void {
    Object.assign(draft, { form: newForm(), text: '' });
  }

  return { draft, rowMistakes, problem, read, switchTo, showFlaw, clear };
}
