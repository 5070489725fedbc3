import { type Command, Option } from 'commander';
import { addRoutedConnectionOptions } from '../clusters/connection-options';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

const { help } = texts.keys;

const secrets = () => new Option('--secrets <choice>', help.secrets).choices(['include', 'mask']);

/** Defines the commands for keys. They check `--format` themselves, because the lists of formats load the contract. */
export function addKeyCommands(program: Command): void {
  const define = (name: string, description: string, examples: string) =>
    addRoutedConnectionOptions(
      program.command(name).description(description).option('-n, --name <cluster>', texts.clusters.help.name),
    )
      .option('--separator <text>', help.separator)
      .addHelpText('after', `\n${examples}`);
  const readsFiles = (command: Command) =>
    command.option('--format <format>', help.importFormat).option('--from <prefix>', help.from);
  const writes = (command: Command) =>
    readsFiles(command)
      .option('--prune', help.prune)
      .option('--dry-run', help.dryRun)
      .option('-y, --yes', help.yes);

  program.commandsGroup(help.group);
  define('export', help.export, help.exportExamples)
    .argument('<prefix>', help.prefix)
    .option('-o, --output <file>', help.output)
    .option('--format <format>', help.exportFormat)
    .option('--revision <number>', help.revision)
    .addOption(secrets())
    .action(onDemand(async () => (await import('./export')).exportKeys));
  writes(define('import', help.import, help.importExamples))
    .argument('<file>', help.file)
    .option('--prefix <prefix>', help.to)
    .action(onDemand(async () => (await import('./import')).importKeys));
  readsFiles(define('diff', help.diff, help.diffExamples))
    .argument('<A>', help.before)
    .argument('<B>', help.after)
    .option('--keys-only', help.keysOnly)
    .option('--show-secrets', help.showSecrets)
    .action(onDemand(async () => (await import('./diff')).diff));
  writes(define('copy', help.copy, help.copyExamples))
    .argument('<A>', help.source)
    .argument('<B>', help.target)
    .addOption(secrets())
    .action(onDemand(async () => (await import('./copy')).copy));
}
