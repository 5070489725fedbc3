/** Failures of planning, applying and undoing a change. */
export default {
  KEYS_CHANGED: {
    what: 'Nothing was written, because keys have changed in the meantime: {keys}.',
    next: 'Review the change again to see their current values.',
  },
  KEYS_COLLIDE: {
    what: 'Nothing was written, because keys are in the way: {keys}.',
    next: 'Choose whether to skip or overwrite them.',
  },
  LEASE_ENDED: {
    what: 'Nothing was written, because the lease of these keys has ended: {keys}.',
    next: 'Review the change to bring them back without a lease.',
  },
  LEASE_OUTSIDE_NAMESPACE: {
    what: 'Lease {lease} was not revoked, because it also holds keys outside this namespace ({keys}).',
    next: 'Delete your own keys instead, or revoke it on a connection without a namespace.',
  },
  RANGE_BUSY: {
    what: 'Nothing was written, because other keys in this range kept changing.',
    next: 'Try again, or change fewer keys at a time.',
  },
  CANNOT_UNDO: {
    what: 'This change cannot be undone, because its previous values are not kept.',
    next: 'If etcd still has that revision, restore the keys from their history.',
  },
  CHANGE_GONE: {
    what: 'This change is no longer kept.',
    next: 'Start it again, or restore earlier values from the keys’ history.',
  },
  CHANGE_RUNNING: {
    what: 'This change is still being written.',
    next: 'Wait for its job to end, or cancel it.',
  },
};
