/** The change of a running cluster's etcd, and the data that restores have kept. */
export default {
  rolling: {
    text: 'It runs etcd {version}. Its nodes restart one at a time with the one that you choose, and keep their data.',
    backUp: 'Save a backup first',
    backUpHint: 'It is listed in the Storage tab.',
    enable: 'etcd validates and enables the downgrade, and converts the data to {minor}.',
    followers:
      '{nodes} restarts with etcd {version}, and catches up. | {nodes} restart with etcd {version}, each once the one before has caught up.',
    leader: '{node} hands over its leadership, and restarts last.',
    onlyVoter: '{node} restarts with etcd {version}.',
    safe: 'A node that does not come up goes back to etcd {before}, and the change stops there.',
    pauses: 'The cluster will pause',
    pausesWhy:
      'It has one voting node, so it does not serve while that restarts. | It has two voting nodes, so it has no quorum while either restarts.',
    upgrade: 'Upgrade',
    downgrade: 'Downgrade',
    underWay: 'A change of its etcd is under way',
    finishFirst: 'Finish the change of its etcd, or go back',
    unfinished: 'The change of {name} to etcd {version} has not finished',
    have: '{nodes} has etcd {version}. | {nodes} have etcd {version}.',
    enabled: 'No node can join until the downgrade has finished or is taken back.',
    finish: 'Finish the change',
  },
  kept: {
    title: 'Old data folders',
    text: 'Each restore or recovery keeps the former data of every node. “Restore a snapshot…” can bring it back.',
    folder: 'Folder',
    since: 'Kept since',
    size: 'Size',
    deleteOne: 'Delete {folder}…',
    deleteAll: 'Delete all…',
    busy: 'The cluster is busy',
    ask: 'Delete {folder}? | Delete {n} old data folders?',
    askText: 'This frees {size}, and cannot be undone. The cluster’s present data is not affected.',
    submit: 'Delete',
    failed: 'The old data was not deleted',
  },
};
