import type { ClientFinding } from '@shared/contract/client-findings';
import { findingIn, type FindingWords } from '@shared/story/finding-sentences';
import { wording } from './wording';

/** A client's finding in the language of the window or the command. */
export function findingWords(finding: ClientFinding): FindingWords {
  return findingIn(wording, finding);
}
