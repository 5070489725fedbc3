import { createInterface } from 'node:readline/promises';
import { visibleLine } from '@shared/visible-text';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

const words = texts.clusters.connection;

/** Asks for the password of an etcd user. */
export function askPassword(user: string, signal: AbortSignal): Promise<string> {
  const what = process.stdin.isTTY ? words.noPassword(user) : words.noTerminal(user);
  return ask(words.prompt(user), new CommandError('PASSWORD_MISSING', what, words.noPasswordNext), signal);
}

/** Asks for another secret of a connection, which `what` names. */
export function askSecret(what: string, signal: AbortSignal): Promise<string> {
  const refusal = new CommandError('PASSWORD_MISSING', words.noSecret(what), words.noSecretNext);
  return ask(words.secretPrompt(what), refusal, signal);
}

/** Asks on the terminal, without echo. Throws `refusal` when there is no terminal or no answer. */
async function ask(prompt: string, refusal: CommandError, signal: AbortSignal): Promise<string> {
  const { stdin, stderr } = process;
  if (!stdin.isTTY) throw refusal;
  // It takes the terminal's echo over, and has no output to echo to.
  const reader = createInterface({ input: stdin, terminal: true });
  reader.on('SIGINT', () => process.emit('SIGINT'));
  stderr.write(visibleLine(prompt));
  try {
    return await reader.question('', { signal });
  } catch {
    throw refusal;
  } finally {
    reader.close();
    stderr.write('\n');
  }
}
