import type { Pattern } from '@shared/contract/playground';
import {
  fillProgram,
  PROGRAM_FILES,
  type ProgramLanguage,
  type ProgramValues,
} from '@shared/patterns/programs';

/** The languages of the programs, in the order in which they are offered. */
export const LANGUAGES = ['go', 'python', 'node', 'java', 'etcdctl'] as const;

const sources = import.meta.glob<string>('../../../resources/programs/*/*', {
  query: '?raw',
  import: 'default',
});

/** The program of a pattern, ready to run on a cluster without TLS or passwords. It is loaded on first use. */
export async function programOf(
  pattern: Pattern,
  language: ProgramLanguage,
  values: ProgramValues,
): Promise<string> {
  const load = sources[`../../../resources/programs/${pattern}/${PROGRAM_FILES[language]}`];
  if (!load) throw new Error(`No ${language} program for ${pattern}`);
  return fillProgram(await load(), language, values);
}
