import { type Language, usersLanguage } from '@shared/language';
import { en } from './en';

/** A language is a file beside this one. */
const languages: Readonly<Record<Language, typeof en>> = { en };

/** The command's own texts. Failures, headlines and stories have the window's. */
export const texts = languages[usersLanguage()];
