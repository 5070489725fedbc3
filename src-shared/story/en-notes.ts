/** What a drill did and expected, for the window and for reports. */
export const notes = {
  did: {
    kill: 'Killed {nodes}',
    stop: 'Stopped {nodes}',
    start: 'Started {nodes}',
    restart: 'Restarted {nodes}',
    pause: 'Paused {nodes}',
    resume: 'Resumed {nodes}',
    'cut-off': 'Cut off {nodes}',
    flap: 'The links of {nodes} flap',
    'fail-disk': 'The disk of {nodes} fails',
    replace: 'Replaced {nodes}',
  },
  done: {
    split: 'Split the cluster',
    heal: 'Healed all links',
    write: 'Wrote a key many times',
    fill: 'Wrote large values to fill the database',
    compact: 'Compacted the history',
    defragment: 'Defragmented the running nodes',
    disarm: 'Disarmed the alarms',
  },
  expected: {
    'new-leader': 'A leader is elected',
    'no-leader': 'Nobody leads',
    healthy: 'All nodes are healthy',
    writes: 'The leader acknowledges writes',
    'no-writes': 'The affected nodes acknowledge no write',
    snapshot: 'It gets a snapshot',
    'no-space': 'The NOSPACE alarm is raised',
    'history-gone': 'Old revisions are gone',
  },
};
