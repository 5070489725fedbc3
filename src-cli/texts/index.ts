import type { Language, Translation } from '@shared/language';
import { en } from './en';

const files: Readonly<Record<Language, () => Promise<Translation<typeof en>>>> = {
  en: () => Promise.resolve(en),
  'zh-CN': async () => (await import('./zh-CN')).zhCN,
};

/** The command's own texts. Failures, headlines and stories have the window's. */
export let texts: Translation<typeof en> = en;

/** A language is a file beside this one, which loads when it is needed. */
export function textsIn(language: Language): Promise<Translation<typeof en>> {
  return files[language]();
}

/** Commands take their texts when they load, so this comes first. */
export async function speak(language: Language): Promise<void> {
  texts = await textsIn(language);
}
