import { t } from '../i18n/text';

const TERMS = ['preVote', 'term', 'quorum', 'learner', 'heartbeat', 'acknowledged'] as const;

/** A sentence in pieces; the words that the glossary explains have a hint. */
export function explained(
  sentence: string,
): readonly { readonly text: string; readonly hint: string | undefined }[] {
  const hints = new Map(
    TERMS.map((term) => [t(`story.glossary.${term}.word`), t(`story.glossary.${term}.means`)]),
  );
  const words = new RegExp(`\\b((?:${[...hints.keys()].join('|')})s?)\\b`);
  return sentence.split(words).map((text) => ({ text, hint: hints.get(text.replace(/s$/, '')) }));
}
