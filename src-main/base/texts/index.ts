import type { Language, Translation } from '@shared/language';
import { en } from './en';

/** What every language has: the texts that English has. */
export type HostTexts = Translation<typeof en>;

const files: Readonly<Record<Language, () => Promise<HostTexts>>> = {
  en: () => Promise.resolve(en),
  'zh-CN': async () => (await import('./zh-CN')).zhCN,
};

/** A language is a file beside this one, which loads when it is needed. */
export function textsIn(wanted: Language): Promise<HostTexts> {
  return files[wanted]();
}

/** The language of this process. */
export let language: Language = 'en';

/**
 * All that a host says outside of a window's page: native menus and dialogs, pages that stand in for the window, the
 * terminal that it was started in, and why it could not start. Read a text when it is said: the language can change.
 */
export let texts: HostTexts = en;

let latest: Language = 'en';
let isFixed = false;

/** Loads a language and switches to it, unless another was asked for meanwhile. */
export async function speak(wanted: Language): Promise<void> {
  if (isFixed) return;
  latest = wanted;
  const loaded = await textsIn(wanted);
  if (latest === wanted) [language, texts] = [wanted, loaded];
}

/** For a process whose output a program reads. */
export function keepEnglish(): void {
  isFixed = true;
}
