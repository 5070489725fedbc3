const number = (count: number) => count.toLocaleString('en');
const counted = (count: number) => (count === 1 ? '1 key' : `${number(count)} keys`);

interface Counts {
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
  readonly equal: number;
}

const NOTATION = `A and B are each a prefix or a file:
  /app/              a prefix in the cluster that the options name
  production:/app/   a prefix in a saved connection or a local cluster
  /app/@120          a prefix as it was at revision 120
  backup.db:/app/    a prefix in a snapshot file, which is only read
  app.jsonl, -       a file, known by its extension, or standard input or output
  file:dump          any other file
  :app.json          any other prefix`;

/** The texts of the commands for keys. */
export const keys = {
  help: {
    group: 'Keys:',
    export: 'write the keys of a prefix to a file',
    prefix: 'the beginning of the keys; "" for all keys; FILE.db:PREFIX for those of a snapshot',
    output: 'the file to write (default: standard output)',
    exportFormat: 'quorate, yaml, json, etcdctl-json, script or csv (default: by the extension, or quorate)',
    revision: 'read the keys as they were at this revision',
    secrets: 'what to do with values that hold secrets (default: ask)',
    separator: 'what joins the names of nested YAML or JSON (default: /)',
    exportExamples: `Examples:
  quorate export /app/ -o app.jsonl
  quorate export "" --secrets include | gzip > all.jsonl.gz`,
    import: 'write the keys of a file to a cluster',
    file: 'the file, or “-” for standard input',
    to: 'put the keys under this prefix, in place of the one that was exported',
    from: 'take only the file’s keys that begin with this, as if it had been exported',
    importFormat: 'the file’s format, such as yaml, csv or env (default: recognise it)',
    prune: 'also delete the keys of the target prefix that the source lacks',
    dryRun: 'list what would change, and write nothing',
    yes: 'write without asking; needed without a terminal',
    importExamples: `Examples:
  quorate import app.jsonl --dry-run
  quorate import .env --prefix /app/env/ --prune --yes

After an interruption, run the same command again. It writes only what is missing.`,
    diff: 'compare two prefixes, revisions or files; exits with 1 when they differ',
    before: 'the old side',
    after: 'the new side',
    keysOnly: 'list the keys without their values',
    showSecrets: 'print secrets, too',
    diffExamples: `${NOTATION}

Examples:
  quorate diff staging:/app/ production:/app/
  quorate diff /app/@120 /app/`,
    copy: 'copy keys between prefixes, clusters and files',
    source: 'where the keys come from',
    target: 'where they go',
    copyExamples: `${NOTATION}

Examples:
  quorate copy staging:/app/ production:/app/ --dry-run
  quorate copy /app/@120 /app/ --prune

After an interruption, run the same command again. It writes only what is missing.`,
  },

  badEscape: (found: string) => `“${found}” in the prefix is not an escape.`,
  badEscapeNext: 'Write a backslash as \\\\, and any byte as \\xNN.',
  badRevision: (typed: string) => `“${typed}” is not a revision.`,
  badRevisionNext: 'A revision is a whole number from 1 on.',
  badFormat: (typed: string) => `There is no format “${typed}” for this.`,
  formats: (names: readonly string[]) => `Give --format with one of these: ${names.join(', ')}.`,
  unrecognised: (name: string) => `The format of “${name}” was not recognised.`,
  ambiguous: (typed: string) => `“${typed}” could be a prefix or the file of that name.`,
  ambiguousNext: (typed: string) => `Write “:${typed}” for the prefix, or “file:${typed}” for the file.`,
  isSnapshot: (name: string) => `“${name}” is a snapshot, not a file of keys.`,
  isSnapshotNext: (name: string) => `Name a prefix in it, as in “quorate copy ${name}:/app/ /app/”.`,
  snapshotTarget: (name: string) => `The snapshot “${name}” cannot be written.`,
  noFile: (path: string) => `There is no file “${path}”.`,
  isFolder: (path: string) => `“${path}” is a folder.`,
  nameAFile: 'Name a file, or “-” for a pipe.',
  nothingPiped: 'Nothing is piped in.',
  stdin: 'stdin',
  stdinTwice: 'Only one side can be standard input.',
  twoFiles: 'Both sides are files.',
  twoFilesNext: 'Import the one into a cluster, and export the other from it.',
  pastTarget: 'An earlier revision cannot be written.',
  pastTargetNext: 'Leave out the revision of the target. Write an @ in a prefix as \\x40.',
  notForFile: (flag: string) => `${flag} does not apply when the target is a file.`,
  pruneWhere: (name: string) =>
    `“${name}” names no prefix, so --prune would delete all other keys of the cluster.`,
  relative: (name: string) => `“${name}” does not say under which prefix its keys belong.`,
  fromWhere: (name: string, prefix: string) =>
    `“${name}” has keys outside “${prefix}”, and does not say which prefix was exported.`,
  fromNext: (folder: string) =>
    `Name the prefix to replace, as in “--from ${folder || '/app/'}”. To keep the whole names, give --from "".`,
  prefixNext: 'Name the prefix with --prefix. If there is none, give --prefix "".',
  place: (cluster: string, prefix: string) => (prefix === '' ? cluster : `${cluster}:${prefix}`),

  reading: (name: string) => `Reading ${name}…`,
  comparing: (read: number) => `Comparing… ${counted(read)}`,
  partial: 'The user may read only some of these keys. The others are left out.',

  lookingForSecrets: 'Looking for secrets…',
  hasSecret: (key: string) => `Some values hold secrets, such as that of ${key}.`,
  secretsNext: 'Give --secrets include, or --secrets mask. A masked file cannot be imported.',
  askSecrets: 'Include the secrets? Otherwise they are masked, and the file cannot be imported. [y/N] ',
  exported: (count: number, revision: string, name: string | null) =>
    `Exported ${counted(count)} at revision ${revision}${name === null ? '' : ` to ${name}`}.`,
  masked: (count: number) => `Masked the secrets of ${counted(count)}, so the file cannot be imported.`,
  exportCancelled: 'The export was cancelled. No file was written.',

  counts: ({ added, changed, removed, equal }: Counts) =>
    `${number(added)} added, ${number(changed)} changed, ${number(removed)} removed, ${number(equal)} equal`,
  binary: (size: string) => `(${size}, not text)`,
  hiddenDifference: '(a secret differs; --show-secrets prints it)',
  binaryDifference: '(bytes that are not text differ; --json prints them)',

  more: (count: number) => `… and ${number(count)} more; --dry-run lists all`,
  inOneTransaction: 'It is written in one transaction.',
  inBatches: (batches: number) =>
    `It is written in ${number(batches)} batches, so readers can see a part of it.`,
  askToWrite: (count: number, place: string) => `Write ${counted(count)} to ${place}? [y/N] `,
  needsYes: 'Nothing was written, because there is no terminal to ask on.',
  needsYesNext: 'Give --yes to write, or --dry-run to see the changes.',
  declined: 'Nothing was written.',
  nothingToWrite: (place: string) => `${place} needs no change.`,
  written: (count: number, place: string) => `Wrote ${counted(count)} to ${place}.`,
  leftAlone: (count: number, first: string) =>
    `Left ${counted(count)} alone that changed in the meantime, such as ${first}.`,
  stopped: (done: number, total: number) => `Stopped after at least ${number(done)} of ${counted(total)}.`,
  goOn: 'Run the same command again to go on. It writes only what is missing.',
  isYes: (answer: string) => /^y(es)?$/i.test(answer.trim()),
};
