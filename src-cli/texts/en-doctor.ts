export const doctor = {
  description: 'check a cluster’s health, and say what to do about each finding',
  hashes: 'also compare the members’ hashes; each reads its whole database',
  markdown: 'print the whole report as Markdown, for a bug report',
  all: 'also list the checks that passed or were left out',
  strict: 'also exit with 1 when a check could not be made',
  more: `Exits with 1 for a warning or a critical finding, and for a cluster that does not answer.
A check that could not be made is printed as such, and changes the exit code only with --strict.`,
  checking: (name: string) => `Checking ${name}…`,
  line: (title: string, text: string) => `${title}: ${text}`,
};
