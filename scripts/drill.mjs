// npm run drill -- NAME: sets up what is missing, and runs a drill without a window. See docs/reference/drills.md.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from './steps/build.mjs';
import { dependencies } from './steps/dependencies.mjs';
import { alone } from './steps/lock.mjs';
import { checkNode } from './steps/node-version.mjs';
import { show } from './steps/process.mjs';
import { runMain, sayTo } from './steps/say.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

await runMain(async () => {
  // Only the report goes to stdout.
  sayTo(process.stderr);
  checkNode();
  await alone(root, async () => {
    await dependencies(root);
    await build(root);
  });
  const command = [join(root, 'out', 'main', 'cli.js'), 'drill', ...process.argv.slice(2)];
  // npm runs scripts in the project's folder; the user's paths start where they typed the command.
  const { code } = await show(process.execPath, command, { cwd: process.env.INIT_CWD ?? process.cwd() });
  return code;
});
