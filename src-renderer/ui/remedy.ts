import type { FailureValue } from '@shared/contract/base/failures';
import { onScopeDispose, shallowRef } from 'vue';

/** What the user can do against a failure, as a button beside it. */
export interface Remedy {
  readonly label: string;
  readonly run: () => void;
}
type Remedies = (failure: FailureValue) => Remedy | null;

const remedies = shallowRef<Remedies>(() => null);

/** The remedy for a failure wherever it is shown; null when none is known. */
export function remedyFor(failure: FailureValue | null): Remedy | null {
  return failure && remedies.value(failure);
}

/** Decides what is offered against failures, until the effect scope ends. */
export function provideRemedies(provided: Remedies): void {
  remedies.value = provided;
  onScopeDispose(() => (remedies.value = () => null));
}
