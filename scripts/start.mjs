// npm start: sets up what is missing and opens Quorate. Uses Node's own modules only, because it runs before
// anything is installed.
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from './steps/build.mjs';
import { dependencies } from './steps/dependencies.mjs';
import { etcd } from './steps/etcd.mjs';
import { alone } from './steps/lock.mjs';
import { checkNode } from './steps/node-version.mjs';
import { runMain } from './steps/say.mjs';
import { openWindow } from './steps/window.mjs';
import { serve } from './steps/serve.mjs';

const USAGE = `npm start                     sets up what is missing and opens Quorate's window
npm start -- --serve          serves it to a browser instead

Options after --serve:
  --port N         listen on this port; the default is any free one
  --host ADDRESS   listen on this IP address; the default is loopback. Without --port and --host, each start
                   has a random name under .localhost. Another user of this machine can take over a session
                   at an address that they know beforehand: use a new private window there.
                   Once Quorate has ended, they can take its address: close its tabs, and do not reload them.
                   Traffic is not encrypted: outside loopback, others in the network can read it
  --terminal       offer the terminal: the printed address has a secret key in it, and whoever has
                   that address has a shell
  --json           also print the address as a line of JSON
  -h, --help       print this help

QUORATE_DATA sets the folder where data lives. The default is ~/.local/share/quorate (or $XDG_DATA_HOME/quorate) on
Linux, ~/Library/Application Support/Quorate on macOS, %APPDATA%\\Quorate on Windows.
`;

const root = dirname(dirname(fileURLToPath(import.meta.url)));

await runMain(async () => {
  const args = process.argv.slice(2);
  if (args.includes('--help') || args.includes('-h')) {
    process.stdout.write(USAGE);
    return 0;
  }
  checkNode();
  await alone(root, async () => {
    await dependencies(root);
    await build(root);
    await etcd(root);
  });
  const options = args.filter((arg) => arg !== '--serve');
  if (args.includes('--serve')) return serve(root, options);
  return (await openWindow(root)) ?? serve(root, options);
});
