export const storage = {
  help: {
    compact: 'discard old history, and keep the recent',
    keep: 'how many past revisions to keep (default: the newest tenth, and at least 10)',
    revision: 'discard the history before this revision',
    compactExamples: `Examples:
  quorate compact -c prod --dry-run
  quorate compact -c prod --keep 10000 --yes`,
    defrag: 'release the free space of each member in turn, the leader last',
    force: 'defragment the members that answer, even in an unhealthy cluster',
    defragExamples: `Examples:
  quorate defrag -c prod --dry-run
  quorate defrag -c prod --yes`,
    dryRun: 'only show what would be done',
    yes: 'do not ask',
  },
  notWhole: 'It must be a whole number, 0 or more.',
  future: (revision: bigint, newest: bigint) =>
    `The cluster is at revision ${newest}, and has no revision ${revision}.`,
  member: (name: string, now: string, after: string, isLeader: boolean) =>
    `${name}${isLeader ? ' (leader)' : ''}: ${now} now, about ${after} afterwards`,
  mayForce: 'With --force, it goes on with the members that answer.',
  askToCompact: (name: string) => `Compact “${name}”? [y/N] `,
  askToDefragment: (name: string) => `Defragment “${name}”? [y/N] `,
  needsYes: 'There is no terminal to ask on, so nothing was changed.',
  needsYesNext: 'Give --yes to go on without a question.',
  declined: 'Nothing was changed.',
};
