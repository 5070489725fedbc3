/** The failures of files and folders, as `failures.ts` has the others. */
export default {
  RECORDING_DAMAGED: {
    what: 'The recording {path} is damaged or cut short at line {line}.',
    next: 'Get another copy of the file, or record the run again.',
  },
  IMPORT_REFUSED: {
    'no-json': 'These files have no line of etcd’s log.',
    'next-no-json': 'Use logs of etcd 3.3 or later: raw, or from journalctl, docker compose or kubectl.',
    cut: 'The lines of these logs are cut off, so they say nothing about Raft.',
    'next-cut': 'Export them again without a pager, for example with journalctl --no-pager.',
    gzip: 'One of these gzip files is damaged or cut short.',
    'next-gzip': 'Get another copy of the file.',
    'no-raft': 'These logs say nothing about Raft.',
    'next-no-raft': 'Use logs that cover an election, at log level info.',
    'too-large': 'These files have more than 128 MiB or 300,000 lines.',
    'next-too-large': 'Export only the time around the failure, for example with --since and --until.',
    'too-many-nodes': 'These logs come from more than 32 members.',
    'next-too-many-nodes': 'Open the logs of one cluster at a time.',
    unreadable: 'One of these files cannot be read.',
    'next-unreadable': 'Choose files, not folders. Copy a log first if etcd still writes to it.',
    mixed: 'One of these files is a recording.',
    'next-mixed': 'Open a recording on its own.',
  },
  SCHEMA_REFUSED: {
    syntax: '{file} has an error: {detail}.',
    'next-syntax': 'Correct the file and add it again, or clear the files.',
    import: 'The schema imports files that are missing: {file}.',
    'next-import': 'Add them, too. Build a descriptor set with --include_imports.',
    invalid: 'The schema is not valid: {detail}.',
    'next-invalid': 'Compile the files with protoc or buf, and add the descriptor set.',
    'no-set': '{file} is neither a .proto file nor a descriptor set.',
    'next-no-set': 'Clear the files and choose others.',
    empty: 'These files define no message with fields.',
    'next-empty': 'Add the .proto file that defines your values.',
    unreadable: 'One of these files cannot be read.',
    'next-unreadable': 'Check its permissions, then add the files again.',
    'too-large':
      'A schema can have at most 2,000 files and 4 MiB. Its full type names can have 1,024 characters each, and 4 MiB together.',
    'next-too-large': 'Add only the file with your message, and its imports.',
    full: 'Quorate has no room for another schema.',
    'next-full': 'Remove bindings that you no longer need, or use fewer files.',
  },
  RESTORE_TOOL_UNUSABLE: {
    what: 'Quorate needs {path} to restore data, but cannot use it: {reason}.',
    next: 'Put the one from etcd {version} there. Or stop the cluster and choose “Upgrade etcd…” in its menu.',
  },
  SNAPSHOT_UNUSABLE: {
    what: '{path} is not a snapshot of etcd, or it is damaged.',
    because: 'etcd cannot restore {path}: {reason}.',
    next: 'Unpack the file if it is compressed, or choose another one. Nothing was changed.',
  },
  SNAPSHOT_OF_OTHER_VERSION: {
    what: '{path} is a snapshot of etcd {written}, and this cluster has etcd {version}. It fits only the same minor version or the next.',
    next: 'Restore it to a new cluster with etcd {written}, then upgrade that one minor version at a time.',
  },
  SNAPSHOT_NEEDS_ROOM: {
    what: 'Restoring {path} needs {neededMiB} MiB in {folder}, but only {freeMiB} MiB are free. Nothing was changed.',
    next: 'Free some space, or restore it to a cluster with fewer nodes.',
  },
  SNAPSHOT_CHANGED: {
    what: '{path} has changed since it was read, so it was not used.',
    next: 'Read the file again, and check what it holds now.',
  },
  SNAPSHOT_IN_USE: {
    what: 'etcd still writes to {path} (process {pid}).',
    next: 'Stop that node first, or use a snapshot from “etcdctl snapshot save”.',
  },
  DISK_FULL: {
    what: 'The disk is full: nothing more can be written to {path}.',
    next: 'Free some space, then try again.',
  },
  DISK_NEARLY_FULL: {
    what: 'Quorate stopped writing to {path}, because its disk has less than 1 GiB left.',
    next: 'Free some space or choose another disk, then start a new file.',
  },
  DISK_READ_ONLY: {
    what: 'Nothing can be written to {path}: its disk is read-only.',
    next: 'Make the disk writable, then try again. If it was writable before, check it for errors.',
  },
  NOT_PERMITTED: {
    open: 'The system refused to open {path}.',
    read: 'The system refused to read {path}.',
    write: 'The system refused to write {path}.',
    create: 'The system refused to create {path}.',
    delete: 'The system refused to delete {path}.',
    'open-data-folder': 'The system refused to open the data folder: {path}.',
    'install-package': 'The system refused to install a package: {path}.',
    next: 'Check who owns the file or folder and its permissions.',
  },
  PATH_TAKEN: {
    what: '{path} is the wrong kind of file or folder, or a link that loops.',
    next: 'Move it away, then try again.',
  },
  TOO_MANY_FILES: {
    what: 'Quorate cannot open {path}: too many files are open.',
    next: 'Close some terminals, watches or programs, or raise “ulimit -n” and restart Quorate.',
  },
  FILE_DELETED: {
    what: '{path} was deleted, replaced or truncated while Quorate was writing to it.',
    next: 'Start a new file. To edit one that is still being written, make a copy first.',
  },
  NOT_TEXT: {
    what: '{path} is not UTF-8 text.',
    next: 'Save it as UTF-8, then try again.',
  },
  CONNECTION_FILE_UNKNOWN: {
    what: '{path} holds no connections that Quorate can read.',
    next: 'Choose an export of Quorate, etcd-workbench or etcdmanager. Drop other files on “New connection”.',
  },
  CONNECTION_FILE_DAMAGED: {
    what: '{path} is damaged or cut short at line {line}.',
    next: 'Correct the file, or export the connections again.',
  },
  CONNECTION_FILE_TOO_LARGE: {
    what: '{path} has more than 4 MB or 500 connections.',
    next: 'Check that it is a file of connections, or export fewer at a time.',
  },
  FILE_UNUSABLE: {
    what: 'The system cannot use {path}: {detail}.',
    next: 'Check that its folder is there and that its disk works, then try again.',
  },
  DATA_FOLDER_LOCKED: {
    what: 'The data folder {path} is in use by another Quorate ({host}, process {pid}).',
    next: 'Use that window, or close it first.',
  },
  DATA_FOLDER_GONE: {
    what: 'Quorate’s data folder was removed, renamed or replaced: {path}. Nothing is saved any more.',
    next: 'Put it back, or restart Quorate.',
  },
  CLUSTER_FOLDER_GONE: {
    what: 'The cluster’s folder was removed or renamed: {path}.',
    next: 'Put it back and try again. If it is lost, delete the cluster and restore a snapshot to a new one.',
  },
  DATA_FOLDER_NOT_YOURS: {
    what: '{path} belongs to another user.',
    next: 'Start Quorate with a data folder that holds only your own files.',
  },
  DATA_FOLDER_NEWER: {
    what: 'The data folder {path} was written by a newer version of Quorate (format {version}).',
    next: 'Update Quorate, or start it with another data folder.',
  },
  FILE_NEWER: {
    what: '{path} was written by a newer Quorate (format {version}; this one reads up to {known}).',
    next: 'Update Quorate to open it. The file was not changed.',
  },
  FILE_SET_ASIDE: {
    what: '{path} is damaged ({detail}). It was kept as {aside}.',
    next: 'To get its content back, close Quorate, repair that file and give it its old name.',
  },
};
