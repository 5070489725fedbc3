import { clusterSecurities } from '@shared/contract/securities';
import { DEFAULT_SIZE } from '@shared/local/defaults';
import { Argument, type Command, InvalidArgumentError, Option } from 'commander';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';
import { addConnectionOptions, addRoutedConnectionOptions } from './connection-options';
import { bringsBack, DEFAULT_NAME, SHELLS, VERBS } from './words';

const { help } = texts.clusters;

/** Defines the commands for clusters. */
export function addClusterCommands(program: Command): void {
  const local = (name: string, description: string) =>
    program.command(name).description(description).option('-n, --name <cluster>', help.name);

  program.commandsGroup(help.clusters);
  program
    .command('up')
    .description(help.up)
    .option('-n, --name <cluster>', help.upName(DEFAULT_NAME))
    .option('--nodes <count>', help.upNodes(DEFAULT_SIZE), wholeNumber)
    .option('--etcd <version>', help.upEtcd)
    .addOption(new Option('--security <kind>', help.upSecurity).choices(clusterSecurities))
    .option('-f, --file <path>', help.upFile)
    .option('--reset', help.upReset)
    .action(onDemand(async () => (await import('./up')).up));
  addRoutedConnectionOptions(local('status', help.status)).action(
    onDemand(async () => (await import('./status')).status),
  );
  addConnectionOptions(
    local('env', help.env)
      .addOption(new Option('--shell <shell>', help.shell).choices(SHELLS))
      .option('-y, --yes', texts.guards.yes),
  ).action(onDemand(async () => (await import('./env')).env));
  program
    .command('ls')
    .description(help.ls)
    .action(onDemand(async () => (await import('./ls')).ls));
  local('logs', help.logs)
    .addArgument(new Argument('[node]', help.logsNode).default('leader', 'leader'))
    .option('-f, --follow', help.follow)
    .option('--tail <lines>', help.tail, wholeNumber)
    .action(onDemand(async () => (await import('./logs')).logs));
  local('down', help.down)
    .option('--delete', help.delete)
    .option('--force', help.force)
    .action(onDemand(async () => (await import('./down')).down));

  program.commandsGroup(help.faults);
  for (const verb of VERBS) {
    const command = local(verb, help[verb])
      .argument('<node>', bringsBack(verb) ? help.nodeToBringBack : help.node)
      .action(onDemand(async () => (await import('./faults')).onNode(verb)));
    if (verb === 'kill' || verb === 'stop') command.option('--force', help.force);
  }
  local('split', help.split)
    .argument('[node...]', help.groups)
    .action(onDemand(async () => (await import('./faults')).split));
  local('heal', help.heal).action(onDemand(async () => (await import('./faults')).heal));
}

function wholeNumber(typed: string): number {
  if (!/^\d{1,9}$/.test(typed)) throw new InvalidArgumentError(help.wholeNumber);
  return Number(typed);
}
