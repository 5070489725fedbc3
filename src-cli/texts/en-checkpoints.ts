export const checkpoints = {
  description: 'save a local cluster’s state under a name; without a name, list the checkpoints',
  name: 'the checkpoint',
  force: 'replace the checkpoint if it exists',
  delete: 'delete the checkpoint',
  reset: 'take a local cluster back to a checkpoint',
  examples: `Examples:
  quorate checkpoint seeded
  quorate reset seeded
  quorate reset before-reset   undoes the last reset`,
  deleteWhich: 'Name the checkpoint to delete.',
  replaceIt: 'Choose another name, or give --force to replace it.',
  choices: (names: readonly string[]) => `Its checkpoints are: ${names.join(', ')}.`,
  saveOne: 'Save one with “quorate checkpoint NAME”.',
  saved: (cluster: string, name: string, size: string) =>
    `Saved the checkpoint “${name}” of ${cluster} (${size}).`,
  deleted: (cluster: string, name: string) => `Deleted the checkpoint “${name}” of ${cluster}.`,
  resetting: (cluster: string, name: string) => `Taking ${cluster} back to “${name}”…`,
  goesOn: 'The reset goes on. See “quorate status”.',
};
