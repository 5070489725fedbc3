/// <reference types="vite/types/importMeta.d.ts" />
import { QUOTE } from '@shared/patterns/programs';

const templates = import.meta.glob<string>('../../../resources/snippets/*.template', {
  query: '?raw',
  import: 'default',
});

type Values = Readonly<Record<string, string | boolean | null>>;

/** Lines between `#if NAME` or `#if !NAME` and `#end`. They do not nest. */
const SECTION = /^#if (!?)(\w+)\n([^]*?)^#end\n/gm;

/**
 * Fills a file of `resources/snippets/`. A section stays if its value is set, and `{{NAME}}` becomes the value as it is, so
 * the caller quotes it.
 */
export async function filled(file: string, values: Values): Promise<string> {
  const load = templates[`../../../resources/snippets/${file}.template`];
  if (!load) throw new Error(`There is no template for ${file}.`);
  return (await load())
    .replaceAll('\r\n', '\n')
    .replace(SECTION, (_, not: string, name: string, lines: string) =>
      !values[name] === (not === '!') ? lines : '',
    )
    .replace(/\{\{(\w+)\}\}/g, (_, name: string) => String(values[name]));
}

/** Words as a command of any POSIX shell. */
export function shellCommand(words: readonly string[], separator = ' '): string {
  return words.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : QUOTE.etcdctl(word))).join(separator);
}
