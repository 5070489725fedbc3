import { connectForms, exportForms } from '@shared/snippet-forms';
import { Argument, type Command, Option } from 'commander';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

/** Defines `quorate generate`, which writes the files of "Connect" and "Export as…". */
export function addGenerate(program: Command): void {
  const words = texts.generate;
  program
    .command('generate')
    .description(words.description)
    .addArgument(new Argument('<what>', words.what).choices([...connectForms, ...exportForms]))
    .option('-n, --name <cluster>', texts.clusters.help.name)
    .addOption(new Option('-c, --connection <name>', words.connection).conflicts('name'))
    .option('-o, --output <folder>', words.output)
    .option('--with-password', words.withPassword)
    .option('-f, --force', words.force)
    .addHelpText('after', `\n${words.examples}`)
    .action(onDemand(async () => (await import('./generate')).generate));
}
