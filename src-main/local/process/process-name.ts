import { basename } from 'node:path';
import type { ProcessEntry } from './process-entry';

const INTERPRETER = /^(?:node|nodejs|bun|deno|tsx|python|pypy|java|ruby|perl|php|dotnet)[\d.]*$/i;
/** An interpreter's options whose next argument is their value. */
const TAKES_VALUE =
  /^(?:-[rCXWI]|-cp|-classpath|--(?:require|import|(?:experimental-)?loader|conditions|env-file|class-path|module-path|add-\w+))$/;
/** Options that give the program's text. */
const TAKES_CODE = /^(?:-[a-zA-Z]?[ecp]|--eval|--print|eval|-)(?:=|$)|^-[ec].*\W/;
const FILE_NAME = /^[\p{L}\p{N}_.@+ -]{1,80}$/u;

/** Where the system gives only a line, an argument with spaces falls apart. */
export function argumentsOf({ command }: Pick<ProcessEntry, 'command'>): readonly string[] {
  return command.kind === 'arguments' ? command.all : command.line.split(/\s+/);
}

/** The program, and for an interpreter its script, such as `node server.js`. No other argument: it may hold a password. */
export function processName(entry: Pick<ProcessEntry, 'command' | 'executable'>): string {
  const [first = '', ...rest] = argumentsOf(entry);
  // A process can replace its first argument with a title, which often repeats the other arguments.
  const isTitle = first === '' || /\s/.test(first);
  const program = basename(isTitle ? (entry.executable ?? first.replace(/\s.*/s, '')) : first);
  const script = INTERPRETER.test(program) ? scriptIn(rest) : null;
  return script === null ? program : `${program} ${script}`;
}

function scriptIn(args: readonly string[]): string | null {
  for (let at = 0; at < args.length; at++) {
    const argument = args[at] ?? '';
    if (TAKES_VALUE.test(argument)) at++;
    else if (TAKES_CODE.test(argument)) return null;
    else if (!argument.startsWith('-') && argument !== 'run')
      return FILE_NAME.test(basename(argument)) ? basename(argument) : null;
  }
  return null;
}
