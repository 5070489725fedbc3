import type { EncodedOption } from '@shared/contract/values';
import { ref, shallowRef, watch } from 'vue';
import type { Draft } from '../drafts/drafts';
import { wordToOverwrite } from '../drafts/kubernetes';
import type { OpenKey } from './open-key';
import { type Problem, problemIn } from './value-check';

type Doubt = { readonly problem: Problem } | { readonly word: string };

type Question =
  | (Doubt & { readonly answer: (yes: boolean) => void })
  | { readonly options: readonly EncodedOption[]; readonly answer: (chosen: EncodedOption | null) => void };

/**
 * The questions before a save: about the variant of base64, a text that is invalid, and an object of Kubernetes. Each is
 * asked once per edit.
 */
export function useBeforeSave({ draft, view, encode }: OpenKey) {
  const question = shallowRef<Question | null>(null);
  const isChecking = ref(false);
  let approved: Draft | null = null;
  /** The edit whose diff and cluster the user has confirmed with a word. */
  let reviewed: Draft | null = null;
  /** A new edit may have begun by the time the check of a discarded one ends. */
  let discards = 0;
  watch(draft, (edit) => edit ?? discards++, { flush: 'sync' });

  const ask = (doubt: Doubt) =>
    new Promise<boolean>((answer) => (question.value = { ...doubt, answer })).finally(
      () => (question.value = null),
    );

  const choose = (options: readonly EncodedOption[]) =>
    new Promise<EncodedOption | null>((answer) => (question.value = { options, answer })).finally(
      () => (question.value = null),
    );
  watch(draft, (edit) => {
    const open = question.value;
    if (edit || !open) return;
    if ('options' in open) open.answer(null);
    else open.answer(false);
  });

  async function approve(edit: Draft): Promise<boolean> {
    if (!(await encode(edit, choose))) return false;
    // A format that writes a text has just read it, too.
    const problem = edit.decoded && view.now.value?.language ? null : await problemIn(edit);
    if (problem && !(await ask({ problem }))) return false;
    const stored = view.now.value?.of ?? edit.base;
    const word = stored && wordToOverwrite(stored);
    reviewed = word !== null && (await ask({ word })) ? edit : null;
    return word === null || reviewed !== null;
  }

  /** The edit of this moment, once it may be saved; null when it may not, or was discarded meanwhile. */
  async function cleared(): Promise<Draft | null> {
    const [edit, before] = [draft.value, discards];
    if (!edit?.bytes || isChecking.value) return null;
    isChecking.value = true;
    try {
      if (approved !== edit) approved = (await approve(edit)) ? edit : null;
      return discards === before ? approved : null;
    } finally {
      isChecking.value = false;
    }
  }
  return { question, isChecking, cleared, isReviewed: (edit: Draft) => edit === reviewed };
}
