/** The kinds of job that open snapshots and clone clusters. */
export default {
  openSnapshot: {
    running: 'Opening {name}',
    done: 'Opened {name}.',
    failed: '{name} could not be opened.',
    cancelled: 'Opening {name} was cancelled.',
    cutShort: 'Opening {name} was cut short.',
    step: { reading: 'Reading and checking {name}' },
  },
  cloneToLocal: {
    running: 'Cloning to {name}',
    done: 'Cloned to {name}.',
    failed: 'The clone {name} could not be made.',
    cancelled: 'The clone {name} was cancelled.',
    cutShort: 'The clone {name} was cut short. If it is among your clusters, delete it and clone again.',
    step: { saving: 'Saving a snapshot', restoring: 'Restoring it with etcd {version}' },
  },
};
