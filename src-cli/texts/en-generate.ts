export const generate = {
  description: 'write a .env file, a short program, or files that run a local cluster without Quorate',
  what: 'what to write',
  connection: 'a saved connection, for a .env file or a program',
  output: 'the folder to write to; the current one by default',
  withPassword: 'put a local cluster’s password into the .env file',
  force: 'replace files that exist',
  examples: `Examples:
  quorate generate env --with-password
  quorate generate go -c staging -o example
  quorate generate compose -n demo`,
  existsNext: 'Choose another folder with --output, or give --force to replace it.',
  onlyLocal: 'A saved connection gives only a .env file or a program, and never its password.',
  written: (paths: readonly string[], run: string) =>
    `Wrote ${paths.join(', ')}. In that folder, run:\n  ${run}`,
};
