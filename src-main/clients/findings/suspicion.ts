import type { FindingEvidence } from '@shared/contract/client-findings';

/** One case of what a client may be doing wrong. Once it was `due`, it is a finding until its rule no longer lists it. */
export interface Suspicion {
  /** Unique among the client's cases of its kind. */
  readonly id: string;
  /** `undecided`: the client still has time to recover from a failure. `dormant`: no verdict is awaited. */
  readonly state: 'due' | 'undecided' | 'dormant';
  readonly evidence: FindingEvidence;
}

export const isoAt = (ms: number): string => new Date(ms).toISOString();
