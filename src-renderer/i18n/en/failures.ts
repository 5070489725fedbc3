import access from './failures-of-access';
import changes from './failures-of-changes';
import clusterFiles from './failures-of-cluster-files';
import files from './failures-of-files';
import formats from './failures-of-formats';
import history from './failures-of-history';
import leases from './failures-of-leases';
import members from './failures-of-members';
import routes from './failures-of-routes';
import users from './failures-of-users';
import storage from './failures-of-storage';
import backups from './failures-of-backups';
import snapshots from './failures-of-snapshots';
import sources from './failures-of-sources';

/**
 * One entry for each code of the contract: `what` says what happened, `next` what to do about it; where data of the
 * failure changes a sentence, each has a name of its own, and `failure-text.ts` chooses. Data stands in braces.
 */
export default {
  BAD_INPUT: {
    what: 'The value for “{field}” is not valid: {reason}.',
    whole: 'The request is not valid: {reason}.',
    next: 'Correct it and try again.',
  },
  // Only a node and an etcd come with a name. The others come with an ID that users never see.
  NOT_FOUND: {
    cluster: 'This cluster no longer exists.',
    node: 'The node “{name}” no longer exists.',
    copy: 'The node “{name}” has no copy to go back to.',
    etcd: 'The etcd “{name}” no longer exists.',
    list: 'This list no longer exists.',
    connection: 'This connection no longer exists.',
    terminal: 'This terminal no longer exists.',
    watch: 'This watch no longer exists.',
    recording: 'This recording no longer exists.',
    job: 'This job no longer exists.',
    next: 'It may have been deleted in another window.',
  },
  NAME_TAKEN: {
    what: 'The name “{name}” is already taken.',
    next: 'Choose another name.',
  },
  CLIENT_GONE: {
    what: 'The process of this client has ended, or cannot be found.',
    next: 'Choose a client that is connected.',
  },
  NAME_MISMATCH: {
    what: 'The typed name “{typed}” is not “{expected}”. Nothing was deleted.',
    next: 'Type the name exactly as it is shown.',
  },
  BUSY: {
    what: '“{name}” is busy: {action}.',
    next: 'Wait until that is done, then try again.',
  },
  UNSUPPORTED_HERE: {
    what: 'This system ({platform}) cannot {action}.',
    nextPause: 'Stop or kill the node instead: to the rest of the cluster it looks much the same.',
    nextDownload: 'Build etcd or get it elsewhere, then set its path under Settings > etcd.',
    nextPackage: 'Download a release under Settings > etcd, or set the path of one you have.',
    nextFolder: 'Copy the path of the folder instead.',
    nextFile: 'Type the path of the file instead.',
  },
  ELECTION_TIMEOUT_TOO_SHORT: {
    what: 'An election timeout of {electionMs} ms is too short: etcd requires at least five heartbeats of {heartbeatMs} ms.',
    next: 'Make it {minimumMs} ms or more, or shorten the heartbeat.',
  },
  FLAG_REFUSED: {
    what: 'Quorate sets the flag {flag} itself, or cannot manage nodes that have it.',
    'not-a-flag': '“{flag}” is not a flag.',
    'hides-raft': 'With {flag}, etcd does not log its elections, so Quorate cannot show them.',
    'one-port':
      'With {flag}, all nodes would need the same port. Each one already serves /metrics at its endpoint.',
    next: 'Remove it from the extra flags. Your own flags have the form --name=value.',
  },
  PORT_TAKEN: {
    what: 'Port {port} is in use by another program.',
    byCluster: 'Port {port} belongs to the cluster “{by}”.',
    next: 'Choose other ports.',
  },
  NO_FREE_PORTS: {
    what: 'There are no {count} free ports in a row from {first} on.',
    next: 'Choose another first port, or stop the programs that use these.',
  },
  ETCD_MISSING: {
    what: 'There is no etcd on this machine yet.',
    versioned: 'etcd {version} is not on this machine.',
    next: 'Download it under Settings > etcd, or set the path of one you have.',
  },
  ETCD_REPLACED: {
    what: 'The etcd at {path} is now {version}, not {chosen}. Another version can change the data for good.',
    next: 'Stop the cluster, and choose “Upgrade etcd…” in its menu to confirm this version or pick another.',
  },
  ETCD_GONE: {
    what: 'etcd {version} is no longer at {path}.',
    next: 'Put it back, or choose another etcd in the cluster’s menu: “Upgrade etcd…”.',
  },
  ETCD_DOWNGRADE: {
    what: 'The data of this cluster was written by etcd {written}; etcd {version} cannot read it.',
    next: 'Choose {written}, a later patch of it, or a newer version.',
    nextDown:
      'Choose {written} or a later patch. To downgrade, start the cluster with that, then choose {version} while it runs.',
  },
  ETCD_STEPWISE: {
    what: 'This cluster’s data is from etcd {written}, and cannot go to {version} in one step.',
    next: 'First run the cluster with {first}, each time until all nodes are up. Upgrade or remove members added with etcdctl, and end any downgrade with “etcdctl downgrade cancel”. Then change to {version}.',
  },
  CLUSTER_RUNNING: {
    what: 'The cluster “{name}” is running.',
    next: 'Stop all of its nodes first.',
  },
  ETCD_UNUSABLE: {
    what: 'The etcd at {path} cannot be used: {reason}.',
    next: 'Check the file, or choose another etcd in Settings or in the cluster’s menu.',
  },
  ETCD_TOO_OLD: {
    what: 'etcd {version} is too old: Quorate works with {minimum} and later.',
    next: 'Download a newer version under Settings > etcd. For an existing cluster, choose “Upgrade etcd…”.',
  },
  ETCD_IN_USE: {
    what: 'etcd {version} is in use by {clusters}.',
    next: 'Change the etcd of these clusters and start them once, or delete them first.',
  },
  VERSION_INVALID: {
    what: '“{version}” is not an etcd version.',
    next: 'Type one like 3.6.14.',
  },
  RELEASE_NOT_FOUND: {
    what: 'There is no release {version} for this system ({archive}).',
    next: 'Check the version on etcd’s release page, then try another one.',
  },
  DOWNLOAD_FAILED: {
    what: 'The download from {url} failed: {reason}.',
    next: 'Check the network and try again. The incomplete file was not kept.',
  },
  CHECKSUM_MISMATCH: {
    what: 'The SHA-256 of {archive} differs from the published one. The file was deleted, and never run.',
    next: 'Try again. If it happens again, a mirror or proxy is altering files.',
  },
  CHECKSUM_UNKNOWN: {
    what: 'The checksum of {archive} could not be fetched, so the file was rejected.',
    next: 'Try again later, or choose a version with published checksums.',
  },
  ARCHIVE_UNUSABLE: {
    what: 'The archive {archive} cannot be used: {reason}.',
    next: 'Try again, or choose another version. None of it was kept.',
  },
  WRONG_ARCHITECTURE: {
    what: 'The program at {path} is made for {found}; this machine needs {wanted}.',
    next: 'Download the right build under Settings > etcd. For an existing cluster, choose “Upgrade etcd…”.',
  },
  PACKAGE_FAILED: {
    what: 'The package could not be installed: {reason}.',
    next: 'Run this in a terminal to see more: {command}',
  },
  ...members,
  ...files,
  ...changes,
  ...sources,
  ...clusterFiles,
  ...formats,
  ...history,
  ...snapshots,
  ...backups,
  ...storage,
  ...users,
  ...routes,
  ENDPOINT_UNREACHABLE: {
    what: '{endpoint} cannot be reached: {reason}.',
    notRunning: '{endpoint} is not running.',
    next: 'Is the member running? If not, check its log.',
    nextSlow: 'The member may be down, or the link to it may be slow. If this lasts, check both.',
    nextNotFound: 'Check the spelling of the host name, and this machine’s DNS.',
    nextNotRunning: 'Start the node to see its status.',
  },
  CONNECTION_CLOSED: {
    what: 'The connection’s settings changed, so Quorate closed it before {endpoint} answered.',
    next: 'Check what is there now before you do it again.',
  },
  DEADLINE_EXCEEDED: {
    what: '{endpoint} did not answer within {afterMs} ms.',
    next: 'The member may be paused, overloaded or without a leader. Live views retry; actions do not.',
  },
  ETCD_ERROR: {
    what: '{endpoint} answered with an error: {message} ({code}).',
    bare: '{endpoint} answered with an error and gave no reason ({code}).',
    next: 'The member’s log may say more.',
  },
  NO_ENDPOINT: {
    what: 'None of the endpoints can be used: {endpoints}. {because}',
    none: 'No node of this cluster is running.',
    nextNone: 'Start the cluster, then try again.',
    next: 'Check that the cluster is running and not paused, and that its addresses are right. Live views retry; actions do not.',
  },
  OUTCOME_UNKNOWN: {
    what: 'It is not known whether this took effect ({action}). {because}',
    next: 'Check what is there now before you do it again. Quorate did not repeat it.',
  },
  NO_LEADER: {
    what: '{endpoint} knows of no leader: an election is in progress, this member is cut off, or the cluster has lost quorum.',
    unnamed:
      'The members that answer have no working leader: an election is in progress, they are cut off, or the cluster has lost quorum.',
    next: 'Wait for the election, or check the other members. More than half of them must run and reach each other.',
  },
  DIFFERENT_CLUSTERS: {
    what: 'The endpoints of this connection lead to different clusters. {clusters}',
    next: 'Choose one of them. Until then, Quorate neither reads nor writes.',
    mixed: 'One address of this connection leads to more than one cluster.',
    nextMixed: 'Check its load balancer or proxy. Quorate neither reads nor writes until you reconnect.',
  },
  TOO_OLD_FOR: {
    what: 'The etcd at {endpoint} does not know this call: {action}.',
    next: 'It needs a newer etcd.',
  },
  ANSWER_UNREADABLE: {
    what: '{endpoint} sent an answer that cannot be read ({action}): {reason}.',
    next: 'Is it etcd? A proxy in between may damage answers, too.',
  },
  ANSWER_TOO_LARGE: {
    what: '{endpoint} sent an answer of more than {limitMib} MiB ({action}). It was dropped.',
    next: 'Ask for less at once, such as a narrower prefix.',
    nextWatch:
      'One revision is too large. Start a watch after it, without previous values, or on fewer keys.',
  },
  ...access,
  KEY_EMPTY: {
    what: 'A key needs at least one byte.',
    next: 'Type a key.',
  },
  KEY_TOO_LONG: {
    what: 'This key is longer than {limitKib} KiB, too long to be opened here.',
    next: 'Use etcdctl with the beginning of the key and --prefix.',
  },
  KEY_NOT_FOUND: {
    what: 'There is no key {key}.',
    next: 'It may have been deleted, or may have expired.',
  },
  ESCAPE_INVALID: {
    what: '“{found}” at position {position} is not a valid byte escape.',
    next: 'Write a byte as \\xNN and a backslash as \\\\.',
  },
  VALUE_TOO_LARGE: {
    what: 'The value has {mib} MiB, and Quorate shows at most {limitMib} MiB.',
    next: 'Read it with etcdctl, and write it to a file.',
  },
  VALUE_TOO_COMPLEX: {
    what: 'A value could not be decoded. It probably needs too much time or memory.',
    next: 'Look at it as text or hex, or save it to a file.',
  },
  VALUE_READ_ONLY: {
    what: 'This value cannot be encoded again without changing more than you edited.',
    next: 'Copy your edit, and change the value as hex or with the program that wrote it.',
  },
  REQUEST_TOO_LARGE: {
    what: 'The request of {bytes} bytes is larger than the server accepts.',
    next: 'etcd’s limit is 1.5 MiB unless it was started with --max-request-bytes. Write less at once.',
    ofKey: 'The request for the key “{key}” has {bytes} bytes, more than the server accepts.',
    nextOfKey:
      'Move or delete this key with etcdctl, or raise the server’s --max-request-bytes. Then try again.',
  },
  TOO_MANY_OPERATIONS: {
    what: 'A transaction of {count} operations is larger than the server accepts.',
    next: 'etcd’s limit is 128 unless it was started with --max-txn-ops. Split it.',
  },
  ...leases,
  CORRUPT: {
    what: 'The members disagree about the data (alarm CORRUPT), so etcd refuses this request.',
    next: 'Open Cluster, and follow the steps in the alarm’s banner.',
  },
  NO_SPACE: {
    what: 'The database has reached its quota (NOSPACE), so etcd refuses writes. Your last write may still have taken effect.',
    next: 'Compact old revisions, defragment each member, then disarm the alarm. The Cluster area shows these steps.',
  },
  REVISION_COMPACTED: {
    what: 'Revision {revision} has been compacted: it is gone for good.',
    upTo: 'Revision {revision} has been compacted: everything before {compacted} is gone for good.',
    unnamed: 'The server does not have the revision that this call needs.',
    next: 'Choose a later revision.',
    nextUnnamed: 'Try again. If this keeps happening, check the member’s log.',
    nextFrom: 'Read or watch from {compacted} on.',
  },
  REVISION_FUTURE: {
    what: 'Revision {revision} has not been reached yet.',
    next: 'Choose a revision up to the current one.',
  },
  TOO_MANY_ALERTS: {
    what: 'A watch can have at most {limit} alerts.',
    next: 'Remove one, or add this one to another watch.',
  },
  ALERT_BLIND: {
    cannotCompare: 'This watch cannot tell whether a value changed. Start one with “Previous values” on.',
    deletedUnknown:
      'This watch does not know the value or lease of a deleted key. Leave out deletions, or start a watch with “Previous values” on.',
    unwatched: 'This watch does not get such changes, so the alert could never fire.',
    next: 'The alert was not saved.',
  },
  TOO_MANY_WATCHES: {
    what: 'A connection can have at most {limit} watches.',
    next: 'Close one that you no longer need: each keeps up to 64 MiB of changes.',
  },
  TOO_MANY_GRANTS: {
    roles: 'User “{user}” has {count} roles, and Quorate checks at most {limit}.',
    permissions: 'User “{user}” has {count} permissions or more, and Quorate checks at most {limit}.',
    ranges: 'User “{user}” can read {count} separate ranges, and Quorate lists at most {limit}.',
    size: 'The permissions of user “{user}” take {count} KiB or more, and Quorate checks at most {limit} KiB.',
    next: 'Connect as a user with fewer roles, or with broader ones.',
  },
  KEYS_TOO_LARGE: {
    what: 'The key names alone exceed Quorate’s limit of {limitMib} MiB.',
    next: 'Check that this is the right server, or connect as a user who can read fewer keys.',
  },
  NO_STREAM_LEFT: {
    what: '{endpoint} limits concurrent calls to {limit}, so this watch would block all reads and writes.',
    next: 'Stop another watch, or raise etcd’s --max-concurrent-streams. The key tree needs a watch, too.',
  },
  TOO_MANY_STREAMS: {
    what: 'A window can follow at most {limit} things at once.',
    next: 'Close what you no longer need, or reload the window.',
  },
  TERMINAL_OFF: {
    what: 'The terminal is off.',
    next: 'Start Quorate with --terminal. Anyone with its address then has a shell on its machine.',
  },
  TERMINAL_UNAVAILABLE: {
    what: 'No shell could be started: {reason}.',
    next: 'Check that the SHELL variable names a working shell, then try again.',
  },
  TOO_MANY_TERMINALS: {
    what: 'At most {limit} terminals can be open.',
    next: 'Close one that you no longer need.',
  },
  READ_ONLY: {
    what: 'This connection is read-only, so nothing was sent.',
    next: 'Choose “Unlock for 10 minutes” in the window’s top bar, or change the connection’s access.',
  },
  CONFIRMATION_NEEDED: {
    what: '“{name}” asks before each write, so nothing was sent.',
    next: 'Try again, and confirm the write.',
  },
  OTHER_CLUSTER: {
    what: 'Another cluster answers at {endpoint} now, or this one was restored. Nothing was changed there.',
    next: 'Check what this cluster holds before you try again.',
  },
  WENT_BACK: {
    what: 'The cluster is at a state before revision {revision}: a snapshot was restored, or another cluster answers. Nothing was changed in it.',
    next: 'Look at what it has now, then decide again.',
  },
  COUNT_OUTDATED: {
    what: 'The folder may have changed since its keys were counted, perhaps by a restore. Nothing was deleted.',
    next: 'Count again, then decide.',
  },
  NOT_SENT: {
    what: 'The change was cancelled. Nothing was sent.',
    next: 'You can start it again at any time.',
  },
  WRITE_DROPPED: {
    what: 'The change was not sent: the cluster stopped answering while the change waited for a leader.',
    next: 'Try again when the cluster is back.',
  },
  DRILL_SEES_NO_CLIENTS: {
    what: 'On Windows, Quorate cannot see the calls of your program.',
    next: 'Run the drill on Linux or macOS, or in WSL.',
  },
  DRILL_OPEN: { what: 'Another drill is already open.', next: 'Close it, then start this one.' },
  WORKLOAD_RUNNING: {
    what: 'Another workload is already running on this cluster.',
    next: 'Stop it, then start this one.',
  },
  CONNECTION_CHANGED: {
    what: 'A connection was changed or deleted while this job used it, or its certificate names another user now.',
    next: 'If its cluster still exists, start the job again to do the rest.',
  },
  FAILED_EARLIER: {
    what: 'This failed before Quorate was restarted.',
    next: 'Start it again, or dismiss it.',
  },
  CUT_SHORT: {
    what: 'Quorate was closed, or crashed, while this was under way.',
    next: 'Start it again to do the rest.',
  },
  CANCELLED: {
    what: 'Cancelled: {action}.',
    next: 'You can start it again at any time.',
  },
  /** Which endpoints lead to one of several clusters. */
  cluster: { one: 'One is at {endpoints}.', another: 'Another is at {endpoints}.' },
  /** Ends a list of keys. */
  moreKeys: '{n} more',
  /** How a Quorate runs. */
  hosts: { desktop: 'the desktop app', serve: 'served to a browser', background: 'serving a command' },
  linkLost: {
    what: 'The connection to Quorate was lost before it answered.',
    next: 'If you were changing something, check whether that took effect before you repeat it.',
  },
  unexpected: {
    what: 'Something unexpected went wrong.',
    next: 'Try again. If it happens again, copy the details and report them.',
  },
};
