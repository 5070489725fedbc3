/// <reference types="vite/types/importMeta.d.ts" />
import { basename } from 'node:path';
import { type DrillDictionary, textsOfDrill } from '@shared/drill-words';
import type { Language } from '@shared/language';
import * as v from 'valibot';
import { builtIn, idOfFile } from './built-in';

const files = import.meta.glob<string>('../../resources/drills/*/*.yaml', {
  query: '?raw',
  import: 'default',
});

const drillTexts = v.object({
  title: v.string(),
  about: v.optional(v.string(), ''),
  steps: v.array(v.object({ title: v.string(), say: v.optional(v.string(), '') })),
});

/** A translation has the name of its drill's file, in the folder of its language, and holds only the texts. */
export async function drillDictionary(language: Language): Promise<DrillDictionary> {
  const dictionary: Record<string, string> = {};
  for (const [path, load] of Object.entries(files)) {
    if (!path.endsWith(`/${language}/${basename(path)}`)) continue;
    const { parse } = await import('yaml');
    const textsOf = (yaml: string) => textsOfDrill(v.parse(drillTexts, parse(yaml)));
    const said = textsOf(await load());
    textsOf(builtIn.get(idOfFile(path)) ?? '').forEach(
      (text, index) => (dictionary[text] ??= said[index] ?? text),
    );
  }
  return dictionary;
}
