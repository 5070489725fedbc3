import { type Command, InvalidArgumentError, Option } from 'commander';
import { addRoutedConnectionOptions } from '../clusters/connection-options';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

const { help, notWhole } = texts.storage;

function wholeNumber(text: string): bigint {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError(notWhole);
  return BigInt(text);
}

/** Defines the commands that maintain a cluster's databases. */
export function addStorageCommands(program: Command): void {
  const define = (name: string, description: string, examples: string) =>
    addRoutedConnectionOptions(
      program.command(name).description(description).option('-n, --name <cluster>', texts.clusters.help.name),
    )
      .option('--dry-run', help.dryRun)
      .option('-y, --yes', help.yes)
      .addHelpText('after', `\n${examples}`);

  define('compact', help.compact, help.compactExamples)
    .option('--keep <revisions>', help.keep, wholeNumber)
    .addOption(new Option('--revision <number>', help.revision).argParser(wholeNumber).conflicts('keep'))
    .action(onDemand(async () => (await import('./compact')).compact));
  define('defrag', help.defrag, help.defragExamples)
    .option('--force', help.force)
    .action(onDemand(async () => (await import('./defrag')).defrag));
}
