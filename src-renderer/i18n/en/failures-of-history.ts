/** Failures of reading past revisions. */
export default {
  TRANSACTION_TOO_LARGE: {
    what: 'This transaction changed more than {limit} keys, which is too many to undo from a watch.',
    next: 'In Keys, view revision {revision} and restore the folder.',
  },
};
