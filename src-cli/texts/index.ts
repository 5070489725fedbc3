/// <reference types="vite/types/importMeta.d.ts" />
import type { Language, Translation } from '@shared/language';
import { en } from './en';

const files = import.meta.glob<typeof en>('./zh-CN.ts', { import: 'zhCN' });

/** The command's own texts. Failures, headlines and stories have the window's. */
export let texts: Translation<typeof en> = en;

/** A language is a file beside this one, which loads when it is needed. */
export async function textsIn(language: Language): Promise<Translation<typeof en>> {
  return (await files[`./${language}.ts`]?.()) ?? en;
}

/** Commands take their texts when they load, so this comes first. */
export async function speak(language: Language): Promise<void> {
  texts = await textsIn(language);
}
