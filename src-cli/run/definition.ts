import { clusterSecurities } from '@shared/contract/securities';
import { DEFAULT_SIZE } from '@shared/local/defaults';
import { type Command, Option } from 'commander';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';
import { addDrillOptions } from './drill-options';

export function addRun(program: Command): void {
  const say = texts.run;
  const command = program
    .command('run')
    .description(say.description)
    .usage('[options] -- <command...>')
    .argument('<command...>', say.command)
    .passThroughOptions()
    .option('--nodes <count>', say.nodes(DEFAULT_SIZE), Number)
    .option('--etcd <version>', texts.clusters.help.upEtcd)
    .addOption(new Option('--security <kind>', say.security).choices(clusterSecurities))
    .option('-f, --file <file>', say.file)
    .option('--no-file', say.noFile);
  addDrillOptions(command)
    .addHelpText('after', `\n${say.more}`)
    .action(onDemand(async () => (await import('./run')).run));
}
