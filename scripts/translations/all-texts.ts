import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { en as command } from '../../src-cli/texts/en';
import { textsIn as commandIn } from '../../src-cli/texts/index';
import { textsIn as hostsIn } from '../../src-main/base/texts';
import { english, folders } from '../../src-renderer/i18n/language';
import { type Language, languages } from '../../src-shared/language';

/** The same texts in two languages. */
export interface Pair {
  readonly name: string;
  readonly english: object;
  /** Null when there is no such file. */
  readonly translated: object | null;
}

const DRILLS = 'resources/drills';

/** Every translation: of the window, the command, the hosts and the built-in drills. Vite's runner imports nothing later. */
export const allTexts: readonly Pair[] = (
  await Promise.all(languages.filter((language) => language !== 'en').map(textsOf))
).flat();

async function textsOf(language: Language): Promise<Pair[]> {
  const pair = (name: string, original: object, translated: object | undefined): Pair => ({
    name: `${language} ${name}`,
    english: original,
    translated: translated === original ? null : (translated ?? null),
  });
  const groups = new Map<string, object>(Object.entries((await folders[language]()).texts));
  const drills = readdirSync(DRILLS).filter((name) => name.endsWith('.yaml'));
  return [
    ...Object.entries(english.texts).map(([name, group]) => pair(name, group, groups.get(name))),
    pair('command', command, await commandIn(language)),
    pair('hosts', await hostsIn('en'), await hostsIn(language)),
    ...drills.map((name) =>
      pair(name, drillAt(join(DRILLS, name)) ?? {}, drillAt(join(DRILLS, language, name))),
    ),
  ];
}

/** Only its texts. The steps are no list here, so that one too many is a mistake. */
function drillAt(path: string): object | undefined {
  if (!existsSync(path)) return undefined;
  const drill = parse(readFileSync(path, 'utf8')) as {
    title?: string;
    about?: string;
    steps?: { title?: string; say?: string }[];
  };
  const steps = (drill.steps ?? []).map(
    ({ title, say }, index) => [`step${index + 1}`, { title, say }] as const,
  );
  return { title: drill.title, about: drill.about, ...Object.fromEntries(steps) };
}
