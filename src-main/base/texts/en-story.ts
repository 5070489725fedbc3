import { pluralIn } from '@shared/plural';
import story from '@shared/story/en';
import { wordingIn } from './wording';

/** Picks the English form of "one | other" that fits a count, and fills in `{n}`. */
export const plural = pluralIn('en');

export const wording = wordingIn('en', story, ' ');
