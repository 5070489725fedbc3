import { isIP } from 'node:net';
import { type Command, InvalidArgumentError } from 'commander';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

const say = texts.serve;

export function addServe(program: Command): void {
  withServeOptions(program.command('serve'))
    .description(say.description)
    .option('--open', say.open)
    .addHelpText('after', `\n${say.more}`)
    .action(onDemand(async () => (await import('./serve')).serve));
}

/** Adds the options of the browser host. */
export function withServeOptions(command: Command): Command {
  return command
    .option('--port <number>', say.port, portOf)
    .option('--host <address>', say.host, addressOf)
    .option('--terminal', say.terminal);
}

function portOf(text: string): number {
  if (!/^\d{1,5}$/.test(text) || Number(text) > 65_535) throw new InvalidArgumentError(say.notAPort);
  return Number(text);
}

function addressOf(text: string): string {
  if (text === 'localhost') return '127.0.0.1';
  if (isIP(text) === 0) throw new InvalidArgumentError(say.notAnAddress);
  return text;
}
