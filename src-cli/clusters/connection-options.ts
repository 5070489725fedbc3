import { type Command, Option } from 'commander';
import { texts } from '../texts/index';

const { help } = texts.clusters;

/** The options of a command that takes any cluster. */
export interface ConnectionOptions {
  readonly name?: string;
  readonly connection?: string;
  readonly endpoints?: string;
  readonly cacert?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly user?: string;
  readonly password?: string;
  readonly insecureSkipTlsVerify?: boolean;
  readonly namespace?: string;
  readonly ssh?: string;
  readonly proxy?: string;
}

/** Adds `--connection` and etcdctl's own flags to a command that has `--name`. `withConnection` reads them. */
export function addConnectionOptions(command: Command): Command {
  const ofEndpoints = [
    new Option('--endpoints <urls>', help.endpoints).argParser((more, earlier?: string) =>
      earlier === undefined ? more : `${earlier},${more}`,
    ),
    new Option('--cacert <file>', help.cacert),
    new Option('--cert <file>', help.cert),
    new Option('--key <file>', help.key),
    new Option('--insecure-skip-tls-verify', help.insecure),
  ];
  command
    .optionsGroup(help.anyCluster)
    .addOption(new Option('-c, --connection <name>', help.connection).conflicts('name'));
  for (const option of ofEndpoints) command.addOption(option.conflicts(['connection', 'name']));
  return command
    .option('--user <name[:password]>', help.user)
    .option('--password <password>', help.password)
    .optionsGroup('Options:');
}

/** As `addConnectionOptions`, with a route and a namespace. Only a command that talks to etcd itself can follow them. */
export function addRoutedConnectionOptions(command: Command): Command {
  return addConnectionOptions(command)
    .optionsGroup(help.anyCluster)
    .addOption(new Option('--namespace <prefix>', help.namespace).conflicts('connection'))
    .addOption(new Option('--ssh <host>', help.ssh).conflicts(['connection', 'name', 'proxy']))
    .addOption(new Option('--proxy <url>', help.proxy).conflicts(['connection', 'name']))
    .optionsGroup('Options:');
}
