// node scripts/journey.mjs COMMAND [APP]: tries an installed Quorate. It creates a cluster, puts a key, kills the leader and
// reads the key again. COMMAND is the `quorate` command. With APP, the app's executable, its window must show all of that.
import { equal, notEqual } from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { openPackagedWindow } from './steps/packaged-window.mjs';
import { say } from './steps/say.mjs';

const run = promisify(execFile);
const [command, app] = process.argv.slice(2);
const scratch = mkdtempSync(join(tmpdir(), 'quorate-journey-'));
const env = { QUORATE_DATA: join(scratch, 'data'), ...process.env };

let window;
try {
  const cluster = await quorate('up', '--name', 'journey');
  equal(cluster.endpoints.length, 3);
  say('create', `${cluster.leader} leads ${cluster.endpoints.join(', ')}`);

  equal(await etcdctl('put', 'greeting', 'hello'), 'OK');
  say('put', 'greeting');

  window = app === undefined ? undefined : await openPackagedWindow(app, env);
  await ringShows(cluster.leader, 'leader');

  const after = await quorate('kill', 'leader');
  equal(after.hasQuorum, true);
  notEqual(after.leader, after.node);
  await ringShows(after.node, 'down');
  await ringShows(after.leader, 'leader');
  say('kill leader', `${after.leader} took over from ${after.node}`);

  equal(await etcdctl('get', 'greeting', '--print-value-only'), 'hello');
  say('get', 'the key survived');
} catch (error) {
  // Printed now, because a failure of the clean-up would hide it.
  console.error(error);
  process.exitCode = 1;
}
await window?.close();
await quorate('down', '--name', 'journey', '--delete');
say('down', 'the cluster is deleted');
rmSync(scratch, { recursive: true, force: true, maxRetries: 10 });

/** Runs the command, and returns its JSON. Fails unless its exit code is 0. */
async function quorate(/** @type {string[]} */ ...args) {
  // On Windows the command is a batch file, which only a shell can run.
  const shell = process.platform === 'win32';
  const program = shell ? `"${command}"` : command;
  const { stdout } = await run(program, [...args, '--json'], { env, shell, cwd: scratch });
  return JSON.parse(stdout);
}

/** Runs etcdctl as a user would, with the variables of `quorate env`. */
async function etcdctl(/** @type {string[]} */ ...args) {
  const { variables } = await quorate('env', '--name', 'journey');
  const { stdout } = await run('etcdctl', args, { env: { ...env, ...variables } });
  return stdout.trim();
}

async function ringShows(/** @type {string} */ node, /** @type {string} */ role) {
  if (!window) return;
  await window.page.getByRole('option', { name: new RegExp(`^${node}, ${role}, `) }).waitFor();
  say('window', `shows ${node} as ${role}`);
}
