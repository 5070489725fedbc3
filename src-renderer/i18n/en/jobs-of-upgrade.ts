/** The job that gives a running local cluster another etcd. */
export default {
  rollEtcd: {
    running: 'Taking {name} to etcd {version}',
    done: 'Took {name} to etcd {version}.',
    failed: 'The change of {name} to etcd {version} failed.',
    cancelled: 'The change of {name} to etcd {version} was cancelled.',
    cutShort: 'The change of {name} to etcd {version} was cut short. Open the cluster to finish or go back.',
    step: {
      starting: 'Starting {node}',
      backingUp: 'Saving a backup',
      backedUp: 'Saved the backup {file}',
      enablingDowngrade: 'Validating and enabling the downgrade to {version}',
      convertingData: 'Waiting until the data of all nodes is that of {version}',
      handingOver: 'Moving the leadership away from {node}',
      restarting: 'Restarting {node} with etcd {version}',
      catchingUp: 'Waiting until {node} has caught up',
      goingBack: 'Taking {node} back to etcd {version}',
      cancellingDowngrade: 'Cancelling the downgrade',
    },
  },
};
