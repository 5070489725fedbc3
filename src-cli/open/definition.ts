import type { Command } from 'commander';
import { onDemand } from '../frame/action';
import { withServeOptions } from '../serve/definition';
import { texts } from '../texts/index';

export function addOpen(program: Command): void {
  withServeOptions(program.command('open'))
    .description(texts.open.description)
    .addHelpText('after', `\n${texts.open.more}`)
    .action(onDemand(async () => (await import('./open')).open));
}
