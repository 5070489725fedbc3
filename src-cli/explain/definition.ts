import type { Command } from 'commander';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

export function addExplain(program: Command): void {
  program
    .command('explain')
    .description(texts.explain.description)
    .argument('[file...]', texts.explain.files)
    .addHelpText('after', `\n${texts.explain.examples}`)
    .action(onDemand(async () => (await import('./explain')).explain));
}
