import type { FailureValue } from '@shared/contract/base/failures';
import { onScopeDispose, shallowReactive } from 'vue';

/** What the user can do against a failure, as a button beside it. */
export interface Remedy {
  readonly label: string;
  readonly run: () => void;
  /** Replaces the failure's own text, when the area knows its cause. */
  readonly cause?: { readonly what: string; readonly next: string };
}
type Remedies = (failure: FailureValue) => Remedy | null;

const remedies = shallowReactive(new Set<Remedies>());

/** The remedy for a failure wherever it is shown; null when none is known. */
export function remedyFor(failure: FailureValue | null): Remedy | null {
  if (!failure) return null;
  return [...remedies].map((offer) => offer(failure)).find(Boolean) ?? null;
}

/** Adds what an area offers against failures, until the effect scope ends. */
export function provideRemedies(provided: Remedies): void {
  remedies.add(provided);
  onScopeDispose(() => remedies.delete(provided));
}
