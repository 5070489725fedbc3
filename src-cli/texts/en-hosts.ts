const clusters = (names: readonly string[]) =>
  `${names.length === 1 ? 'the cluster' : 'the clusters'} ${new Intl.ListFormat('en-GB').format(names)}`;

/** The texts of `quorate open`. */
export const open = {
  description: 'open the window, or serve to a browser if none can open (the default)',
  more: 'The options apply only when it serves to a browser.',
  instead: (reason: string) => `${reason} Serving to a browser instead.`,
  display: {
    none: 'There is no display: neither DISPLAY nor WAYLAND_DISPLAY is set.',
    silent: 'The display that DISPLAY or WAYLAND_DISPLAY names does not answer.',
  },
  noElectron: 'This installation has no Electron, which the window needs.',
  notInOverride: 'ELECTRON_OVERRIDE_DIST_PATH has no Electron.',
  ended: (code: number, said: string) =>
    `Electron ended at once with ${code}${said === '' ? '' : ` (${said})`}.`,
  sandbox: (helper: string) =>
    `This system lets the window open only if root owns Electron’s sandbox helper: sudo chown root "${helper}" && sudo chmod 4755 "${helper}".`,
  asRoot: 'Opening the window without its sandbox, which does not work for root.',
};

/** The texts of `quorate serve`. */
export const serve = {
  description: 'serve the app to a browser, and print its address',
  port: 'listen on this port; the default is any free one',
  host: 'listen on this IP address; the default is loopback',
  terminal: 'offer the terminal: whoever has the address then has a shell',
  open: 'also open the address in a browser',
  more: `The address has a secret in it. It works in any browser while the server runs.
Traffic is not encrypted: outside loopback, others in the network can read it.

Without --port and --host, each start has a random name under .localhost.
Another user of this machine can take over a session at an address that they
know beforehand: use a new private window there. Once Quorate has ended, they
can take its address: close its tabs, and do not reload them.`,
  notAPort: 'A port is a number up to 65535.',
  notAnAddress: 'Give an IP address, or localhost.',
  portTaken: (port: number) => `Port ${port} is in use.`,
  otherPort: 'Choose another with --port.',
  addressElsewhere: (address: string) => `${address} is not an address of this machine.`,
  otherAddress: 'Give a local address with --host, or leave it out.',
  at: (url: string) => `Quorate is at ${url}`,
  howToStop: 'Press Ctrl+C to stop it.',
  stopping: (ending: readonly string[], staying: readonly string[]) =>
    (ending.length === 0 ? 'Stopping Quorate…' : `Stopping Quorate and ${clusters(ending)}…`) +
    (staying.length === 0 ? '' : ` Left running: ${clusters(staying)}.`),
  opening: (browser: string) => `Opening ${browser}.`,
  openingAsRoot: (browser: string) => `Opening ${browser} without its sandbox, which does not work for root.`,
  noBrowser: 'No browser can be opened here. Open the address yourself.',
};
