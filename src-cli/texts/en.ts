import { checkpoints } from './en-checkpoints';
import { clusters } from './en-clusters';
import { drill } from './en-drill';
import { generate } from './en-generate';
import { guards } from './en-guards';
import { open, serve } from './en-hosts';
import { run } from './en-run';
import { snapshot } from './en-snapshot';
import { storage } from './en-storage';
import { doctor } from './en-doctor';
import { keys } from './en-keys';

/** Replacements for the help and the errors that commander writes in English. */
const phrases: readonly (readonly [RegExp, string])[] = [];

/** The command's texts in English: each other language has the same names. */
export const en = {
  checkpoints,
  clusters,
  drill,
  guards,
  keys,
  open,
  run,
  serve,
  doctor,
  generate,
  snapshot,
  storage,

  groups: {
    app: 'The app:',
    upkeep: 'Keeping a cluster well:',
    failures: 'Studying failures:',
    shell: 'The shell:',
  },

  explain: {
    description: 'tell the story of the elections in etcd’s logs, or in a recording',
    files: 'logs of one cluster, plain or gzipped; without any, or for “-”, standard input',
    examples: `Examples:
  quorate explain n1.log n2.log n3.log
  journalctl -u etcd --no-pager | quorate explain`,
    nothing: 'There are no logs to read.',
    nameLogs: 'Name the logs’ files, or pipe them in.',
    notFound: (path: string) => `There is no file “${path}”.`,
    isFolder: (path: string) => `“${path}” is a folder.`,
    nameFilesIn: (path: string) => `Name the logs in it, as in “${path.replace(/\/$/, '')}/*.log”.`,
    stdin: 'stdin',
    reading: (name: string) => `Reading ${name}…`,
    working: 'Looking for elections…',
    head: (name: string, from: string, to: string, zone: string) =>
      `${name}: from ${from} to ${to} (${zone})`,
    story: (at: string, title: string) => `${at}  ${title}`,
    noStory: 'No election, loss of quorum or cut-off node shows in this time.',
  },

  completion: {
    description: 'print the script that completes commands in a shell',
    shell: 'the shell',
    examples: `Add one line to your shell’s start-up file:
  ~/.bashrc                  eval "$(quorate completion bash)"
  ~/.zshrc, after compinit   eval "$(quorate completion zsh)"`,
  },

  program: {
    description:
      'Real local etcd clusters, and the consensus underneath. Without a command, opens the window.',
    version: 'print the version',
    help: 'print this help',
    json: 'print JSON, errors too',
    more: `Exit codes: 0 fine, 1 a finding or a failed promise, 2 could not run.

QUORATE_LANG sets the language: en or zh-CN.
QUORATE_DATA sets the folder where data lives. The default is
  Linux    ~/.local/share/quorate, or $XDG_DATA_HOME/quorate
  macOS    ~/Library/Application Support/Quorate
  Windows  %APPDATA%\\Quorate`,
    phrases,
    seeHelp: (command: string) => `See “${command} --help”.`,
    unexpected: (message: string) => `Quorate met an error that it did not expect: ${message}`,
    report: 'Try again. If it happens again, report it with the output of --json.',
  },
};
