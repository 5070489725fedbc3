import { Argument, type Command } from 'commander';
import { addRoutedConnectionOptions } from '../clusters/connection-options';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

/** Defines `quorate snapshot save`, which is spelt as in etcdctl. */
export function addSnapshot(program: Command): void {
  const words = texts.snapshot;
  const command = program
    .command('snapshot')
    .description(words.description)
    .usage('save [options] <file>')
    .addArgument(new Argument('<save>', words.action).choices(['save']))
    .argument('<file>', words.file)
    .option('-n, --name <cluster>', texts.clusters.help.name);
  addRoutedConnectionOptions(command)
    .option('-f, --force', words.force)
    .addHelpText('after', `\n${words.examples}`)
    .action(onDemand(async () => (await import('./save')).saveSnapshot));
}
