import { version } from '../package.json';
import { addCheckpointCommands } from './checkpoints/definitions';
import { addClusterCommands } from './clusters/definitions';
import { addCompletion } from './completion/definition';
import { addDrill } from './drill/definition';
import { addExplain } from './explain/definition';
import { newProgram, parse } from './frame/parse';
import { addGenerate } from './generate/definition';
import { addKeyCommands } from './keys/definitions';
import { addOpen } from './open/definition';
import { addRun } from './run/definition';
import { addServe } from './serve/definition';
import { addSnapshot } from './snapshot/definition';
import { addStorageCommands } from './storage/definitions';
import { addDoctor } from './doctor/definition';
import { texts } from './texts/index';

const ABOUT_THE_PROGRAM = ['-h', '--help', '-V', '--version'];

/** Runs a command line, and returns its exit code. Every start loads the definitions, so they import little. */
export function runProgram(args: readonly string[]): Promise<number> {
  const program = newProgram('quorate')
    .description(texts.program.description)
    .version(
      args.includes('--json') ? JSON.stringify({ version }) : version,
      '-V, --version',
      texts.program.version,
    )
    .addHelpText('after', `\n${texts.program.more}`);
  program.commandsGroup(texts.groups.app);
  addOpen(program);
  addServe(program);
  addClusterCommands(program);
  addGenerate(program);
  addKeyCommands(program);
  program.commandsGroup(texts.groups.upkeep);
  addDoctor(program);
  addCheckpointCommands(program);
  addSnapshot(program);
  addStorageCommands(program);
  program.commandsGroup(texts.groups.failures);
  addRun(program);
  addDrill(program);
  addExplain(program);
  program.commandsGroup(texts.groups.shell);
  addCompletion(program);
  return parse(program, namesNoCommand(args) ? ['open', ...args] : args);
}

/** Commander's own default command would also take a misspelt one, and so suggest no correction. */
function namesNoCommand(args: readonly string[]): boolean {
  const first = args.find((arg) => arg !== '--json');
  return first === undefined || (first.startsWith('-') && !ABOUT_THE_PROGRAM.includes(first));
}
