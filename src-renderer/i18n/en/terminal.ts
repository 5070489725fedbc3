/** The terminal panel in the dock. */
export default {
  tabs: 'Terminals',
  tab: '{n}: {name}',
  tabEnded: '{label} (ended)',
  hint: 'etcdctl asks all endpoints of {name}',
  hintMember: 'etcdctl asks {member} of {name}',
  gone: 'deleted connection',
  outdated: '{name} (old settings)',
  input: 'Terminal {n}. All keys go to the shell; F6 leaves the terminal.',
  inputFor: 'Terminal {n}, {member}. All keys go to the shell; F6 leaves the terminal.',
  leaves: 'leaves the terminal',
  missed: '… {n} bytes of older output dropped',
  new: {
    label: 'New terminal',
    all: 'For all endpoints',
    member: 'For {member} only',
  },
  note: {
    label: 'About this terminal’s etcdctl',
    missing:
      'No etcdctl for etcd {cluster} was installed when this terminal opened, so it uses whatever is on your PATH. Install one in Settings, then open a new terminal.',
    missingUnknown:
      'No etcdctl was installed when this terminal opened, so it uses whatever is on your PATH. Install one in Settings, then open a new terminal.',
    otherMinor:
      'This is etcdctl {etcdctl}, and the cluster runs etcd {cluster}: some commands differ. Install the matching version in Settings, then open a new terminal.',
    etcdChanged:
      'The cluster changed to etcd {cluster} after this terminal was opened. Open a new terminal to get the matching etcdctl.',
    renamed: 'This terminal belongs to “{name}”. Its prompt still shows the old name.',
    serverName:
      'etcdctl has no option for this connection’s server name, “{name}”, so it may reject the certificate.',
    onlyTls: 'etcdctl cannot mix endpoints with and without TLS, so it asks only the https ones.',
    namespace:
      'etcdctl does not apply this connection’s namespace. It reaches all keys of the cluster, so begin each key with “{prefix}”.',
    withheld:
      'The connection is locked, and Quorate cannot keep this etcdctl from writing, so it is not connected. Unlock the connection, then open a new terminal.',
    unguarded: 'The connection is locked now, but this terminal’s etcdctl can still write.',
    throughEngine:
      'etcdctl reaches this cluster through Quorate, which must keep running. --cluster and --endpoints go around Quorate, without the route and its certificates.',
    portTaken:
      'When this terminal opened, another program had a port of {nodes}, so etcdctl does not ask there. Open a new terminal once all nodes run.',
    differentClusters:
      'This terminal’s endpoints lead to different clusters. Open a new terminal after you have chosen one in “Cluster”.',
    outdated:
      'The connection was changed after this terminal was opened. etcdctl keeps the old settings and asks {endpoints}. Open a new terminal for the new settings.',
  },
  readable: 'Screen reader mode',
  readableHint: 'Reads out what programs write; F6 leaves the terminal',
  close: 'Close',
  closeThis: 'Close terminal {n}',
  closing: {
    title: 'Close terminal {n}?',
    text: 'Its shell is running. Closing it ends the shell and everything started in it.',
    submit: 'Close terminal',
  },
  follow: {
    title: 'Open this link?',
    text: 'A program in the terminal wrote it. It leads to:',
    submit: 'Open link',
  },
  paste: {
    lines: {
      title: 'Paste these lines?',
      text: 'The terminal may take every line break as Enter, so the lines may run as commands:',
    },
    long: {
      title: 'Paste this long line?',
      text: 'It may be cut, unless bash or zsh waits at its prompt. Quoted text may then run as a command:',
    },
    cut: 'The text has {n} characters, and only the beginning is in view.',
    submit: 'Paste',
  },
  copyAll: 'Copy all output',
  copied: 'Output copied: one line | Output copied: {n} lines',
  restart: 'Restart the shell',
  ended: {
    well: 'The shell has ended.',
    code: 'The shell ended with code {code}.',
    signal: 'The shell was ended by {signal}.',
  },
  otherQuotes:
    'This command is quoted for bash, and {shell} would read it in another way. Copy it and change its quotes.',
  search: {
    label: 'Search the terminal',
    none: 'Not found',
    found: '{at} of {n} | {at} of {n}',
    previous: 'Previous match (Enter)',
    next: 'Next match (Shift+Enter)',
    close: 'Close search',
  },
  empty: {
    title: 'No terminal is open',
    noConnection: 'Nothing to connect a terminal to',
    text: 'A terminal is a shell with the cluster’s version of etcdctl, already set up for this cluster.',
  },
  off: {
    title: 'The terminal is off',
    text: 'Anyone with the address would have a shell on this machine, so it has to be turned on. Start Quorate with:',
    command: 'npm start -- --serve --terminal',
  },
};
