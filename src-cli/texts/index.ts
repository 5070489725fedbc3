/// <reference types="vite/types/importMeta.d.ts" />
import type { Language, Translation } from '@shared/language';
import { en } from './en';

const files = import.meta.glob<typeof en>('./zh-CN.ts', { import: 'zhCN' });

/** The command's own texts. Failures, headlines and stories have the window's. */
export let texts: Translation<typeof en> = en;

/** A language is a file beside this one. Commands take their texts when they load, so this comes first. */
export async function speak(language: Language): Promise<void> {
  texts = (await files[`./${language}.ts`]?.()) ?? en;
}
