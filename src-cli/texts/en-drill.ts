const seeWindow = 'Run it in the window to see the nodes’ logs.';
const startOthers = 'Start the other nodes in an earlier step.';

/** The texts of `quorate drill`. Its report has those of the engine's hosts. */
export const drill = {
  description: 'run a scripted failure on a temporary cluster, and check etcd’s promises',
  name: 'a built-in drill, or a YAML file',
  nodes: '3 to 9 nodes, in place of the drill’s own number',
  etcd: 'an etcd on PATH or in Quorate’s settings, such as 3.6; or the path of one',
  html: 'also write the report with its timeline as one HTML file',
  junit: 'also write the report as JUnit XML',
  record: 'also write a recording, for Replay or “quorate explain”',
  exitCodes: 'Exit codes: 0 every promise held, 1 one is broken or undecided, 2 could not run.',
  builtIn: (ids: readonly string[]) => `Built in: ${ids.join(', ')}`,
  wrongSize: '--nodes takes a number from 3 to 9.',
  notFound: (name: string) => `“${name}” is neither a built-in drill nor a file that can be read.`,
  correct: (file: string) => `Correct ${file}, then run it again.`,
  notWritable: (file: string) => `Quorate cannot write “${file}”.`,
  chooseFile: 'Choose a regular file, not a link, in an existing folder of your own.',
  noEtcd: (wanted: string, found: readonly string[]) =>
    `There is no ${`etcd ${wanted}`.trim()} (found: ${found.join(', ') || 'none'}).`,
  getEtcd: 'Put one on PATH, or install one in Quorate’s settings.',
  starting: 'Starting the drill’s cluster…',
  interrupted: 'The drill was interrupted.',
  stopped: (reason: string) => `The drill stopped. ${reason}`,
  bug: 'Quorate met an error that it did not expect.',
  seeWindow,
  /** Of `quorate run --drill`. */
  program: {
    drill:
      'take the steps of a built-in drill, such as kill-leader, or of a YAML file, once the command has connected',
    stop: 'end the command after the drill, instead of waiting for it',
    needsDrill: '--junit, --html and --stop need --drill.',
    waits: 'The drill begins when your program connects.',
    missed:
      'No fault hit a member that your program was using. Try --drill rolling-restart, which hits every member.',
    stillRuns: 'The drill is over, and your program still runs. Ctrl+C ends it; next time, --stop does.',
  },
  /** By the code of a failure. */
  advice: {
    DRILL_NOT_READY: seeWindow,
    QUORUM_NEEDS_NODE: startOthers,
    NODE_NOT_JOINED: startOthers,
    MEMBERS_NOT_CONNECTED: 'Start and heal all members in an earlier step.',
    NO_SPACE: 'Compact, defragment and disarm the database before the step that writes.',
    DISK_FULL: 'Free some space, or set TMPDIR.',
  },
};
