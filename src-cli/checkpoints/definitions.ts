import { type Command, Option } from 'commander';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

/** Defines `quorate checkpoint` and `quorate reset`. */
export function addCheckpointCommands(program: Command): void {
  const words = texts.checkpoints;
  const define = (name: string, description: string) =>
    program
      .command(name)
      .description(description)
      .option('-n, --name <cluster>', texts.clusters.help.name)
      .addHelpText('after', `\n${words.examples}`);

  define('checkpoint', words.description)
    .argument('[checkpoint]', words.name)
    .option('-f, --force', words.force)
    .addOption(new Option('--delete', words.delete).conflicts('force'))
    .action(onDemand(async () => (await import('./checkpoint')).checkpoint));
  define('reset', words.reset)
    .argument('<checkpoint>', words.name)
    .action(onDemand(async () => (await import('./reset')).reset));
}
