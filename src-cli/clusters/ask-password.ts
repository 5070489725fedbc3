import { createInterface } from 'node:readline/promises';
import { visibleLine } from '@shared/visible-text';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

const words = texts.clusters.connection;

/** Asks on the terminal, without echo. */
export async function askPassword(user: string, signal: AbortSignal): Promise<string> {
  const { stdin, stderr } = process;
  const refusal = (what: string) => new CommandError('PASSWORD_MISSING', what, words.noPasswordNext);
  if (!stdin.isTTY) throw refusal(words.noTerminal(user));
  // It takes the terminal's echo over, and has no output to echo to.
  const reader = createInterface({ input: stdin, terminal: true });
  reader.on('SIGINT', () => process.emit('SIGINT'));
  stderr.write(visibleLine(words.prompt(user)));
  try {
    return await reader.question('', { signal });
  } catch {
    throw refusal(words.noPassword(user));
  } finally {
    reader.close();
    stderr.write('\n');
  }
}
