import { clusters } from './en-clusters';

/** The command's texts in English: each other language has the same names. */
export const en = {
  clusters,

  program: {
    description:
      'Real local etcd clusters, and the consensus underneath. Without a command, opens the window.',
    version: 'print the version',
    help: 'print this help',
    json: 'print JSON, errors too',
    more: `Exit codes: 0 fine, 1 a finding or a failed promise, 2 could not run.

QUORATE_DATA sets the folder where data lives. The default is ~/.local/share/quorate (or
$XDG_DATA_HOME/quorate) on Linux, ~/Library/Application Support/Quorate on macOS, and
%APPDATA%\\Quorate on Windows.`,
    seeHelp: (command: string) => `See “${command} --help”.`,
    unexpected: (message: string) => `Quorate met an error that it did not expect: ${message}`,
    report: 'Try again. If it happens again, report it with the output of --json.',
  },
};
