import type { DrillScript } from '@shared/contract/drill-script';
import { failureOf } from '../../src-main/base/failure';
import { builtIn } from '../../src-main/drills/built-in';
import { readDrillFile } from '../../src-main/drills/library';
import { readDrill } from '../../src-main/drills/read-drill';
import { problemText } from '../../src-renderer/i18n/problem-text';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

/** The built-in drill of that name, or the one in that file. */
export async function scriptOf(name: string): Promise<DrillScript> {
  const say = texts.drill;
  const refuse = (error: unknown): never => {
    if (failureOf(error).code === 'NOT_TEXT') throw error;
    throw new CommandError('NOT_FOUND', say.notFound(name), say.builtIn([...builtIn.keys()]));
  };
  const { script, problems } = await readDrill(
    builtIn.get(name) ?? (await readDrillFile(name).catch(refuse)),
  );
  if (script) return script;
  throw new CommandError('BAD_DRILL', problems.map(problemText).join('\n'), say.correct(name));
}
