import type { Command } from 'commander';
import { builtIn } from '../../src-main/drills/built-in';
import { onDemand } from '../frame/action';
import { texts } from '../texts/index';

export function addDrill(program: Command): void {
  const say = texts.drill;
  program
    .command('drill')
    .description(say.description)
    .argument('<drill>', say.name)
    .option('--nodes <number>', say.nodes)
    .option('--etcd <version>', say.etcd)
    .option('--html <file>', say.html)
    .option('--junit <file>', say.junit)
    .option('--record <file>', say.record)
    .addHelpText('after', `\n${say.exitCodes}\n\n${say.builtIn([...builtIn.keys()])}`)
    .action(onDemand(async () => (await import('./drill')).drill));
}
