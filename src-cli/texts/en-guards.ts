const ACCESS = { 'read-only': 'is read-only', confirm: 'asks before each write' };

export const guards = {
  yes: 'print them even for a connection that is read-only or asks before each write',
  unguarded: (name: string, access: keyof typeof ACCESS) =>
    `“${name}” ${ACCESS[access]}, but an etcdctl with its variables can write at any time.`,
  needsYes: 'Give --yes to print them, or use the terminal in the window, which follows the lock.',
  ask: 'Print the variables? [y/N] ',
  declined: 'No variables were printed.',
};
