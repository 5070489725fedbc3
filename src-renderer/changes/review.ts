import type { PlanRequest, ReadyPlan } from '@shared/contract/changes';
import { shallowReadonly, shallowRef } from 'vue';
import { t } from '../i18n/text';

/** A change that the user sees in full before it is applied. */
export interface Review {
  /** The dialog's title, such as "Delete 27 keys". The dialog itself names the cluster and the prefixes. */
  readonly title: string;
  /** Its `collisions` are only the first choice: the dialog offers the others. */
  readonly request: PlanRequest;
  /** What else the user should know, one sentence each. */
  readonly notes?: readonly string[];
  /** Runs when all checked rows are written, also if the dialog was closed meanwhile. */
  readonly onApplied?: () => void;
  /** Takes the checked rows in place of the job, behind a button with this label. The dialog closes when it resolves. */
  readonly instead?: { readonly label: string; readonly run: (plan: ReadyPlan) => Promise<void> };
}

const shown = shallowRef<(Review & { readonly id: number }) | null>(null);
let next = 0;

/** The open review, for `ChangeDialogs`, which the shell mounts once. */
export const openedReview = shallowReadonly(shown);

/** Opens the review, in place of any other. It plans the change, applies it as a job, and offers Undo. */
export function openReview(review: Review): void {
  // Not a copy: texts that are getters follow a switch of the language.
  shown.value = Object.assign(review, { id: next++ });
}

export function closeReview(): void {
  shown.value = null;
}

/** Shows what an undo would bring back, and which keys have changed since. */
export function reviewUndo(change: string): void {
  openReview({ title: t('changes.undo.title'), request: { kind: 'undo', change, collisions: 'stop' } });
}

/** Shows what an interrupted change has done, and what is left. */
export function reviewRest(change: string): void {
  openReview({ title: t('changes.rest.title'), request: { kind: 'resume', change, collisions: 'stop' } });
}
