/** The kinds of job that write keys to files. */
export default {
  exportKeys: {
    running: 'Exporting to {name}',
    done: 'Exported 1 key to {name}. | Exported {count} keys to {name}.',
    failed: 'The export to {name} failed. No file was written.',
    cancelled: 'The export to {name} was cancelled. No file was written.',
    cutShort: 'The export to {name} was cut short. Export the keys again.',
    step: { reading: 'Reading the keys at revision {revision}' },
  },
};
