import { Argument, type Command } from 'commander';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

export function addCompletion(program: Command): void {
  program
    .command('completion')
    .description(texts.completion.description)
    .addArgument(new Argument('<shell>', texts.completion.shell).choices(['bash', 'zsh']))
    .addHelpText('after', `\n${texts.completion.examples}`)
    .action(onDemand(async () => (await import('./scripts')).printScript));
  program
    .command('__complete', { hidden: true })
    .argument('[word...]')
    .action(onDemand(async () => (await import('./complete')).completeIn(program)));
}
