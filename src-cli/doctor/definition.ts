import { type Command, Option } from 'commander';
import { addRoutedConnectionOptions } from '../clusters/connection-options';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

export function addDoctor(program: Command): void {
  const { doctor } = texts;
  const command = program
    .command('doctor')
    .description(doctor.description)
    .option('-n, --name <cluster>', texts.clusters.help.name)
    .option('--hashes', doctor.hashes)
    .option('--all', doctor.all)
    .addOption(new Option('--markdown', doctor.markdown).conflicts('json'))
    .option('--strict', doctor.strict)
    .addHelpText('after', `\n${doctor.more}`);
  addRoutedConnectionOptions(command).action(onDemand(async () => (await import('./doctor')).doctor));
}
