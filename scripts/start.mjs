// npm start: sets up what is missing, and runs the quorate command. Uses Node's own modules only, because it runs
// before anything is installed.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { displayProblem } from '../src-cli/system/display.mjs';
import { build } from './steps/build.mjs';
import { dependencies } from './steps/dependencies.mjs';
import { electron } from './steps/electron.mjs';
import { etcd } from './steps/etcd.mjs';
import { alone } from './steps/lock.mjs';
import { checkNode } from './steps/node-version.mjs';
import { show } from './steps/process.mjs';
import { runMain, say, sayTo } from './steps/say.mjs';

const USAGE = `npm start                     sets up what is missing and opens Quorate's window
npm start -- --serve          serves it to a browser instead
npm start -- serve --help     lists the options for that, such as --port
npm start -- COMMAND          runs any other command of quorate: see docs/reference/command-line.md
`;

const root = dirname(dirname(fileURLToPath(import.meta.url)));

await runMain(async () => {
  const given = process.argv.slice(2);
  if (given[0] === '--help' || given[0] === '-h') {
    process.stdout.write(USAGE);
    return 0;
  }
  const args = given.includes('--serve')
    ? ['serve', '--open', ...given.filter((arg) => arg !== '--serve')]
    : given;
  const wantsWindow = args[0] === undefined || args[0] === 'open' || args[0].startsWith('-');
  // Only the command's result goes to stdout.
  sayTo(process.stderr);
  checkNode();
  await alone(root, async () => {
    await dependencies(root);
    await build(root);
    await etcd(root);
  });
  if (wantsWindow && (await displayProblem()) === null) {
    const runtime = await electron(root);
    if ('problem' in runtime) say('electron', runtime.problem);
  }
  // npm runs scripts in the project's folder; the user's paths start where they typed the command.
  const cwd = process.env.INIT_CWD ?? process.cwd();
  return (await show(process.execPath, [join(root, 'out', 'main', 'cli.js'), ...args], { cwd })).code;
});
