import type { Command } from 'commander';
import { texts } from '../texts/index';

export interface DrillOptions {
  readonly drill?: string;
  readonly junit?: string;
  readonly html?: string;
  readonly stop?: boolean;
}

export function addDrillOptions(command: Command): Command {
  const say = texts.drill;
  return command
    .option('--drill <drill>', say.program.drill)
    .option('--junit <file>', say.junit)
    .option('--html <file>', say.html)
    .option('--stop', say.program.stop);
}
