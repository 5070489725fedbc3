/** Failures of backups. */
export default {
  FILE_EXISTS: {
    what: '{path} already exists, and was left as it is.',
    next: 'Choose another name.',
  },
  BACKUP_DAMAGED: {
    what: 'The snapshot from {endpoint} is incomplete, or does not match its SHA-256.',
    next: 'Back up again. If that fails, check the member’s disk and any proxy.',
  },
  BACKUP_NEEDS_ROOM: {
    what: 'The backup needs {neededMiB} MiB in {folder}, but only {freeMiB} MiB are free.',
    next: 'Free some space, or choose another disk.',
  },
  BACKUP_GONE: {
    what: 'The file of this backup was moved, deleted or replaced.',
    next: 'Put it back, or connect its disk.',
  },
  CHECKPOINT_EXISTS: {
    what: 'The checkpoint “{name}” already exists.',
    next: 'Choose another name, or replace it.',
  },
  CHECKPOINT_NOT_FOUND: {
    what: 'This cluster has no checkpoint “{name}”.',
    next: 'Choose one from the list of its checkpoints.',
  },
};
