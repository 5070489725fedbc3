export default {
  scanUsage: {
    running: 'Scanning what fills the database',
    done: 'Scanned {count} key | Scanned {count} keys',
    failed: 'The scan failed',
    cancelled: 'The scan was cancelled',
    cutShort: 'The scan was cut short',
    step: {
      changes: 'Reading the latest changes',
      keys: 'Reading the keys and their values',
      versions: 'Sampling earlier versions',
    },
  },
};
