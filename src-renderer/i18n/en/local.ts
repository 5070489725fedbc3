import dialogs from './local/dialogs';
import faults from './local/faults';
import members from './local/members';
import recovery from './local/recovery';
import trouble from './local/troubles';
import upgrade from './local/upgrade';

/** The clusters of this machine. Plural forms stand side by side with a bar between: one, then many. */
export default {
  recovery,
  empty: {
    title: 'A real etcd cluster, on this machine, in one click',
    elsewhere: 'Already running etcd?',
    elsewhereText: 'Type its endpoints, or paste an etcdctl command.',
    connect: 'Connect to a cluster elsewhere…',
    text: 'Three etcd processes with their own data elect a leader while you watch. Kill one and see the others carry on.',
    create: 'Create a 3-node cluster',
    customise: 'Customise…',
  },

  unreadable: {
    title: '{n} local cluster could not be read | {n} local clusters could not be read',
    text: 'Quorate left everything in these folders as it was.',
    newer:
      'A newer Quorate wrote this cluster’s record (format {version}; this one reads up to {known}). Update Quorate to open it.',
    damaged:
      'cluster.json is damaged: {detail}. Repair it, or remove the folder if you no longer need the cluster. Then press Reload.',
    damagedField:
      '“{field}” in cluster.json is not valid: {detail}. Repair it, or remove the folder if you no longer need the cluster. Then press Reload.',
    otherCluster:
      'cluster.json belongs to the cluster {cluster}. Rename the folder to {cluster}. If that name is taken, first check which of the two folders has the data that you want. Then press Reload.',
    outdated:
      'cluster.json is older than the node {node}, for example because it comes from a backup. Put back the cluster.json that belongs to these nodes. Then press Reload.',
    missing:
      'There is no cluster.json. Put it back, or remove the folder if you no longer need its data. Then press Reload.',
    link: 'This folder is a link to {target}, which cannot be opened: {detail}. Connect the disk that it is on or repair the link, then press Reload. Remove the link if you no longer need the cluster.',
    unread: 'cluster.json cannot be read: {detail}. Check its permissions, then press Reload.',
    runs: 'Still running: {nodes}. It ends when Quorate closes. | Still running: {nodes}. They end when Quorate closes.',
    kept: 'Still running: {nodes}. It keeps running when Quorate closes. | Still running: {nodes}. They keep running when Quorate closes.',
    gone: 'This folder is gone. Put it back or stop its nodes, then press Reload.',
    rescue:
      'The keys are not in cluster.json. To get them back without it, stop the old nodes and create a cluster with the same etcd. Then choose “Restore a snapshot…” and read data/member/snap/db of each old node. A node may be behind, so restore the file with the highest revision.',
    node: '{name} (process {pid})',
    stop: 'Stop',
    reload: 'Reload',
    still: '{n} cluster still could not be read | {n} clusters still could not be read',
  },

  restartNodes: 'Restart {n} node | Restart {n} nodes, one by one',

  unprotected: {
    title: 'Restart {nodes} to finish the update of Quorate',
    text: 'An earlier Quorate started this node. Until it restarts, it is less protected from other users and web pages, and you cannot cut links. While another node is down, a restart can interrupt writes. | An earlier Quorate started these nodes. Until they restart, they are less protected from other users and web pages, and you cannot cut links. While another node is down, a restart can interrupt writes.',
  },

  leftByDrill: {
    title: '{name} is left over from the drill “{drill}”',
    text: 'Quorate ended before it could delete this cluster. Delete it, or rename it to keep it.',
  },

  header: {
    addNode: 'Add a node…',
    recover: 'Recover from one node…',
    restore: 'Restore a snapshot…',
    split: 'Split…',
    links: 'Links…',
    menu: 'Cluster {name}: more actions',
    start: 'Start',
    stop: 'Stop',
    startRest: 'Start stopped nodes',
    killLeader: 'Kill leader',
    killLeaderHint: 'Crashes {node} with SIGKILL. The others elect a new leader',
    noLeader: 'There is no leader to kill',
    leaderElsewhere: '{leader} leads, and it runs outside Quorate',
    notRunning: 'No node is running',
    keeping: 'Saving…',
    stopping: 'Stopping…',
    deleting: 'Deleting…',
    kept: 'Stays running',
    keptHint: 'Its nodes keep running when Quorate closes',
    new: 'New cluster…',
    etcd: 'Upgrade etcd…',
    tuning: 'Edit settings…',
    etcdRunning: 'Stop the cluster first',
    rename: 'Rename…',
    duplicate: 'Duplicate…',
    openFolder: 'Open folder',
    keepRunning: 'Keep running when Quorate closes',
    share: 'Let other users and containers connect',
    shared: 'Open to other users',
    sharedHint: 'Every user of this machine can read and write its keys',
    delete: 'Delete…',
  },

  submenu: { network: 'Network', data: 'Backup and recovery', access: 'Access', settings: 'Settings' },

  share: {
    title: 'Open {name} to other users?',
    text: 'Every user of this machine can then read and write its keys. It still listens only on 127.0.0.1.',
    submit: 'Let them connect',
  },
  lastCopy: {
    title: 'End etcd and risk losing keys?',
    text: 'Its files were deleted, so the running process may have the last copy of some keys. To save them first, open a node’s terminal and type etcdctl snapshot save FILE.',
    submit: 'End it anyway',
  },
  losingData: {
    title: 'The data of {nodes} was deleted or replaced while etcd was running',
    replace:
      'etcd may exit within seconds. The other nodes have a copy, so choose “Replace…” in the node’s menu.',
    recover:
      'etcd may exit within seconds, and too few nodes have a copy for a quorum. A copy may be behind, so save a snapshot first: open the leader’s terminal and type etcdctl snapshot save FILE. Then stop the cluster, and choose “Recover from one node…” with a node that still has its data.',
    save: 'etcd may exit within seconds, and no other node has a copy. Save a snapshot now, before you stop it or close Quorate: open a node’s terminal and type etcdctl snapshot save FILE. Then choose “Restore a snapshot…” in the cluster’s menu.',
  },

  story: {
    lost: {
      killed: '{node} was killed at {at}',
      stopped: '{node} was stopped at {at}',
      paused: '{node} was paused at {at}',
      crashed: '{node} crashed at {at}',
      'cut-off': '{node} was cut off at {at}',
      unknown: '{node} stopped leading',
    },
    elected: '{leader} has led since {at} (term {term})',
    electedAgain: '{leader} has led again since {at} (term {term})',
    electedAfter: '{leader} took over {duration} later (term {term})',
    electedAgainAfter: '{leader} took over again {duration} later (term {term})',
    forced: '{node} had a higher term, which forced an election; {leader} leads now (term {term})',
    noQuorum: 'no quorum, writes are refused',
    /** Two clauses, one of `lost` and one of those above. */
    both: '{lost}; {then}',
    electing: {
      killed: '{node} was killed at {at}; the others are electing a new leader…',
      stopped: '{node} was stopped at {at}; the others are electing a new leader…',
      paused: '{node} was paused at {at}; the others are electing a new leader…',
      crashed: '{node} crashed at {at}; the others are electing a new leader…',
      'cut-off': '{node} was cut off at {at}; the others are electing a new leader…',
      unknown: '{node} stopped leading at {at}; the others are electing a new leader…',
    },
    noLeader: 'No leader: writes are refused',
    leads: '{leader} leads (term {term})',
    asking: 'Asking the nodes…',
    silent:
      'A node is running but does not answer. Check its log. | {n} nodes are running but do not answer. Check their logs.',
    waiting: 'Waiting for an election…',
    fallen: 'No node is running. Select one to see why.',
    withoutData: 'No node is running, and the data of {nodes} is gone.',
    starting: 'Starting…',
    asleep: 'All nodes are stopped. Their data is kept.',
  },

  quorum: {
    held: '{up} of {voters} up; survives {spare} more failure | {up} of {voters} up; survives {spare} more failures',
    edge: '{up} of {voters} up; one more failure loses quorum',
    mayLose: 'At least {up} of {voters} up; one more failure may lose quorum',
    single: 'No fault tolerance',
    lost: '{up} of {voters} up, {needed} needed: start or resume {missing} more node | {up} of {voters} up, {needed} needed: start or resume {missing} more nodes',
    mayLack:
      'At least {up} of {voters} up, {needed} needed: start or resume {missing} more node | At least {up} of {voters} up, {needed} needed: start or resume up to {missing} more nodes',
    data: '{up} of {voters} up, {needed} needed: too few nodes have usable data',
    links:
      'A quorum takes {needed} of {voters}: heal the links, and start or resume {n} more node | A quorum takes {needed} of {voters}: heal the links, and start or resume {n} more nodes',
    tooFew: '{up} of {voters} up, {needed} needed: the nodes in Quorate are too few for a quorum',
    none: 'No voting member is serving requests',
    leaderless: '{up} of {voters} up, enough to elect a leader once they reach each other in time',
    stalled: '{nodes} is stalled and does not count | {nodes} are stalled and do not count',
    notJoined:
      '{nodes} has not finished joining; start it to continue | {nodes} have not finished joining; start them to continue',
    moved:
      'The others do not know the new ports of {node} yet. If they do not find it, change its client port back to {port}',
    assumed: 'Authentication hides the member list, so only Quorate’s own nodes are counted',
    untold:
      '{n} more member runs outside Quorate, or not at all | {n} more members run outside Quorate, or not at all',
    learnersOutside:
      '{n} learner runs outside Quorate, or not at all | {n} learners run outside Quorate, or not at all',
  },

  /** The same while some nodes that run do not reach the others. */
  apart: {
    held: '{up} of {voters} reach each other; survives {spare} more failure | {up} of {voters} reach each other; survives {spare} more failures',
    edge: '{up} of {voters} reach each other; one more failure loses quorum',
    lost: 'No two voters reach each other, and a quorum takes {needed}: heal the links | Only {up} of {voters} reach each other, and a quorum takes {needed}: heal the links',
  },

  action: {
    start: 'Start',
    stop: 'Stop',
    kill: 'Kill',
    pause: 'Pause',
    resume: 'Resume',
    restart: 'Restart',
    log: 'Open log',
    terminal: 'Open terminal',
    folder: 'Open folder',
  },

  /** The same, of a node that is named. */
  actionOn: {
    start: 'Start {node}',
    stop: 'Stop {node}',
    kill: 'Kill {node}',
    pause: 'Pause {node}',
    resume: 'Resume {node}',
    restart: 'Restart {node}',
  },

  faults,

  data: {
    entry: 'Damage its data…',
    title: 'The data of {node}',
    text: 'Simulate a lost disk or a wrong restore, and see how etcd reacts.',
    keepCopy: 'Copy the data now. You can go back to it until the members or their ports change.',
    keepCopyNow: 'Copy',
    noCopy: 'Start on an older copy, as after a wrong restore. Make a copy first.',
    useCopy:
      'Kill {node} and start it on the copy of {at}, as after a wrong restore. A follower that lacks entries it had confirmed stops with an error. If the nodes that then elect a leader lack the later writes, those are lost. Learners do not count.',
    useCopyLast:
      'Kill {node} and start it on the copy of {at}. No other node has the data, so all later writes are lost.',
    useCopyNow: 'Go back',
    failDisk:
      'Make the disk of {node} refuse all writes. etcd exits at the next write to the cluster. (Simulating a slow disk would need root.)',
    failDiskNow: 'Fail disk',
    diskFails: 'The disk of {node} fails from now on',
    diskFailsUntil: '{node} exits at the next write to the cluster. After a start, its disk works again.',
    lose: 'Kill {node} and delete its data, as when its disk dies. While the others have a quorum, “Replace…” brings it back.',
    loseQuorum:
      'Kill {node} and delete its data, as when its disk dies. Most voters will then have lost their data. Writes that the remaining nodes lack are lost, even if they were acknowledged.',
    loseLast:
      'Kill {node} and delete its data, as when its disk dies. No other node has the data, so all keys are lost unless you have a copy or a snapshot.',
    loseNow: 'Delete data',
  },

  members,

  /** The title of a failure. */
  failed: {
    disturb: 'The links could not be disturbed',
    heal: 'The links could not be healed',
    create: 'The cluster could not be created',
    start: 'The cluster could not be started',
    stop: 'The cluster could not be stopped',
    keepRunning: '“Keep running” was not changed',
    share: '“Let other users and containers connect” was not changed',
    startRest: 'Not all nodes could be started',
  },
  failedOn: {
    start: '{node} could not be started',
    stop: '{node} could not be stopped',
    kill: '{node} could not be killed',
    pause: '{node} could not be paused',
    resume: '{node} could not be resumed',
    restart: '{node} could not be restarted',
    promote: '{node} could not be promoted',
    lead: '{node} could not become the leader',
  },

  actionHint: {
    start: 'Starts the process with whatever data it has',
    stop: 'SIGTERM: a clean shutdown',
    kill: 'SIGKILL: a crash',
    pause: 'SIGSTOP: a hung machine',
    resume: 'SIGCONT: it carries on as if nothing had happened',
    restart: 'SIGTERM, then a new start',
  },

  detail: {
    diskFails: 'Its disk refuses all writes',
    lastLines: 'Last lines of its log',
    what: {
      stopped: 'The node is stopped, and its data is kept.',
      restartCutShort:
        'Quorate crashed or was killed while it restarted this node, so the node is still stopped. Its data is kept.',
      stoppedDataGone: 'The node is stopped. Its data is missing, so it cannot start.',
      joining: 'It joins the cluster as a new member, and gets its data from the others.',
      notJoined: 'The node is stopped, and has not finished joining the cluster.',
      starting: 'The process started at {at} and is not serving yet.',
      up: 'Up since {at}.',
      unhealthy: 'The process is running, but the member is not serving as it should.',
      paused: 'Paused since {at}. It won’t answer or vote until resumed.',
      stopping:
        'It is shutting down. If it still runs after 4 s, it is killed. A leader gets more time to hand over.',
      exited: {
        itself: 'It exited on its own at {at} with code {code}.',
        unseen:
          'It exited (noticed at {at}). Its exit code is not known: an earlier run of Quorate started it.',
        missed: 'It has exited, and Quorate has no record of when.',
        'given-up': 'Quorate stopped it at {at}: it would have waited forever.',
      },
      dataGone: 'It ended at {at} ({signal}). Its data is missing, so it cannot start.',
      killed: 'You killed it at {at} (SIGKILL). Its data is just as the crash left it.',
      crashed: 'Something outside Quorate ended it with {signal} (noticed at {at}).',
      failed: 'It could not be started at {at}.',
    },
    next: {
      stopped: 'Start it to bring it back.',
      notJoined: 'Start it while the others are up: it gets its data from them.',
      killed: 'Start it: it replays its log and catches up with the others.',
      crashed: 'Start it: it replays its log and catches up with the others.',
      dataGone:
        'While the others have a quorum, “Replace…” in its menu brings it back. Otherwise the cluster’s menu offers a recovery or a restore.',
      dataGoneAlone:
        'Choose “Restore a snapshot…” in the cluster’s menu. It also offers any database that is left on disk.',
      exited: 'Start it again. If it does not stay up, check the last lines of its log.',
      paused: 'Resume it: it follows the leader and catches up.',
    },
  },

  trouble,

  ...dialogs,
  ...upgrade,

  /** Where another area needs the cluster. */
  stopped: {
    title: '{name} is stopped',
    text: 'Its data is kept. Start it to read and change what it holds.',
    dataGone:
      'The data of all its nodes is missing or damaged. Under Cluster, restore a snapshot or a database that is left on disk.',
  },
  allPaused: {
    what: 'No node answers, because {nodes} is paused. | No node answers, because {nodes} are paused.',
    next: 'Live views continue after you resume; a failed action is not repeated.',
  },

  command: {
    start: 'Start cluster',
    stop: 'Stop cluster',
    killLeader: 'Kill the leader',
    resumeAll: 'Resume paused nodes',
    startRest: 'Start stopped nodes',
    rename: 'Rename cluster…',
    duplicate: 'Duplicate cluster…',
    etcd: 'Upgrade or downgrade etcd of cluster…',
    tuning: 'Edit settings of cluster…',
    addNode: 'Add a node to the cluster…',
    recover: 'Recover the cluster from one node…',
    restore: 'Restore a snapshot into the cluster…',
    split: 'Split cluster…',
    links: 'Disturb links…',
    signIn: 'Sign in to cluster…',
    onNode: '{node}: {action}',
    remove: 'Delete cluster…',
  },
};
