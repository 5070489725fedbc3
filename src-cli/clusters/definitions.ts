import type { Command } from 'commander';

/** Defines the commands for clusters. */
export function addClusterCommands(program: Command): void {
  program.commandsGroup();
}
