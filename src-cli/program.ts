import { version } from '../package.json';
import { addClusterCommands } from './clusters/definitions';
import { newProgram, parse } from './frame/parse';
import { texts } from './texts/index';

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
  addClusterCommands(program);
  return parse(program, args);
}
