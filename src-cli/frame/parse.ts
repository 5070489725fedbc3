import { textWidth } from '@shared/text-width';
import { Command, CommanderError } from 'commander';
import { texts } from '../texts/index';
import { COULD_NOT_RUN, FINE } from './exit';
import { asksForJson } from './json-flag';
import { Output } from './output';

/** A program whose commands inherit how help is asked for, and how a wrong command line ends. */
export function newProgram(name: string): Command {
  return new Command(name)
    .enablePositionalOptions()
    .helpOption('-h, --help', texts.program.help)
    .helpCommand(false)
    .configureHelp({ displayWidth: textWidth })
    .configureOutput({
      outputError: () => undefined,
      writeOut: (help) => process.stdout.write(inOwnWords(help)),
    })
    .exitOverride();
}

/** Commander writes its headings and errors in English only. */
function inOwnWords(text: string): string {
  return texts.program.phrases.reduce((said, [phrase, own]) => said.replace(phrase, own), text);
}

/** Gives every command `--json`, runs the one that `args` name, and returns its exit code. */
export async function parse(program: Command, args: readonly string[]): Promise<number> {
  // A reader that has gone must not keep a command from cleaning up.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  let path = program.name();
  for (const command of [program, ...program.commands]) command.option('--json', texts.program.json);
  program.hook('preSubcommand', (_, command) => {
    path += ` ${command.name()}`;
    if (program.getOptionValue('json') === true) command.setOptionValue('json', true);
  });
  try {
    await program.parseAsync(args, { from: 'user' });
    return Number(process.exitCode ?? FINE);
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return FINE;
    const message = inOwnWords(error.message.replace(/^error: /, '')).replace(/^./, (first) =>
      first.toUpperCase(),
    );
    new Output(asksForJson(args)).problem({
      code: 'USAGE',
      message,
      next: texts.program.seeHelp(path),
    });
    return COULD_NOT_RUN;
  }
}
