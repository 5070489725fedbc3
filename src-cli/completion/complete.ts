import type { Argument, Command, Option } from 'commander';
import type { Run } from '../frame/action';
import { FINE } from '../frame/exit';
import { namesOf } from './names';

export interface Candidate {
  readonly word: string;
  readonly about?: string;
}

/** The values of an argument or option, by its name, such as `node`, and its command's. */
type Names = (name: string, command: string) => Promise<readonly string[]>;

/** The command that the shells' scripts call with the words up to the cursor. */
export function completeIn(program: Command): Run<object> {
  return async ({ args, output }) => {
    for (const { word, about = '' } of await candidates(program, args, namesOf))
      output.line(`${word}\t${about}`);
    return FINE;
  };
}

/** What the last of the typed words can become, by the program's definitions. */
export async function candidates(
  program: Command,
  typed: readonly string[],
  names: Names,
): Promise<readonly Candidate[]> {
  // bash makes three words of `--name=value`, and both shells pass quotes and backslashes on.
  const words = typed.map((word) => word.replace(/^['"]|['"]$|\\(.)/g, '$1'));
  const start = (words.pop() ?? '').replace(/^=$/, '');
  const { command, option, position } = placeAfter(
    program,
    words.filter((word) => word !== '='),
  );
  const help = command.createHelp();
  const valuesOf = async (of: Option | Argument | undefined): Promise<readonly Candidate[]> =>
    of ? (of.argChoices ?? (await names(of.name(), command.name()))).map((word) => ({ word })) : [];
  let all: readonly Candidate[];
  if (option) all = await valuesOf(option);
  else if (start.startsWith('-'))
    all = help
      .visibleOptions(command)
      .map(({ long = '', description }) => ({ word: long, about: description }));
  else if (command === program)
    all = help
      .visibleCommands(program)
      .map((each) => ({ word: each.name(), about: each.summary() || each.description() }));
  else all = await valuesOf(argumentAt(command, position));
  return all.filter(({ word }) => word.startsWith(start));
}

/** The command that the words name, the option that waits for its value, and how many arguments they hold. */
function placeAfter(program: Command, words: readonly string[]) {
  let command = program;
  let option: Option | undefined;
  let position = 0;
  for (const word of words) {
    const named = command.commands.find((each) => each.name() === word);
    if (option) option = undefined;
    else if (named) command = named;
    else if (!word.startsWith('-')) position++;
    else
      option = command.options.find(({ long, short, required }) => required && [long, short].includes(word));
  }
  return { command, option, position };
}

function argumentAt({ registeredArguments }: Command, position: number): Argument | undefined {
  return registeredArguments[position] ?? registeredArguments.find(({ variadic }) => variadic);
}
