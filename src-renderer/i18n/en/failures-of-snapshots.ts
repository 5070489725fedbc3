/** The failures of snapshots. */
export default {
  CLONE_NEEDS_ETCD: {
    what: 'The data is from etcd {version}, and no installed etcd can run it.',
    next: 'Install etcd {version} in the settings, then clone again.',
  },
};
