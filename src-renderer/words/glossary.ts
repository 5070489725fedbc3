import { computed } from 'vue';
import { t } from '../i18n/text';

const TERMS = ['preVote', 'term', 'quorum', 'learner', 'heartbeat', 'acknowledged'] as const;

const glossary = computed(() => {
  const hints = new Map(
    TERMS.map((term) => [t(`story.glossary.${term}.word`), t(`story.glossary.${term}.means`)]),
  );
  // Chinese has no spaces between words.
  const words = [...hints.keys()].map((word) => (/^\w/.test(word) ? `\\b${word}s?\\b` : word));
  return { hints, words: new RegExp(`(${words.join('|')})`) };
});

/** A sentence in pieces; the words that the glossary explains have a hint. */
export function explained(
  sentence: string,
): readonly { readonly text: string; readonly hint: string | undefined }[] {
  const { hints, words } = glossary.value;
  return sentence.split(words).map((text) => ({ text, hint: hints.get(text.replace(/s$/, '')) }));
}
