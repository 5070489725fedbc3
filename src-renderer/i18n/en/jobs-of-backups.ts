/** The kind of job that saves a snapshot. */
export default {
  backUp: {
    running: 'Backing up {name}',
    done: 'Backed up {name} to {path}.',
    failed: 'The backup of {name} failed. No file was written.',
    cancelled: 'The backup of {name} was cancelled. No file was written.',
    cutShort: 'The backup of {name} was cut short. Back it up again.',
    step: {
      saving: 'Saving a snapshot from {endpoint}',
      savingUnconfirmed: 'Saving a snapshot from {endpoint}, which may lack the latest writes',
      verified: 'The SHA-256 is right',
      deleted: 'Deleted the older scheduled backup {path}',
      notDeleted: 'Could not delete the older scheduled backup {path}',
    },
  },
};
