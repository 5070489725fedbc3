import { join } from 'node:path';
import { onPath } from '../../src-cli/system/programs.mjs';
import { run } from './process.mjs';
import { say, timed } from './say.mjs';
import { installPackages, mayInstallPackages } from './system.mjs';

const PACKAGES = ['etcd-server', 'etcd-client'];

/**
 * Finds an etcd. As root on Debian, installs one when there is none: the official release that the app offers, checked
 * as in the app, or Debian's, which is older, when that cannot be had. Finding none is not a failure: the window offers
 * to download one.
 * @param {string} root
 */
export async function etcd(root) {
  const found = (await findEtcd(root)) ?? ((await installEtcd(root)) ? await findEtcd(root) : null);
  if (found) say('etcd', `${found.version} at ${found.path}`);
  else say('etcd', 'none found; the window will offer to download one');
}

/**
 * The etcd that the app would use. Asks the app's own code, which must have been built, so that nothing runs that the app refuses.
 * @param {string} root @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<{ path: string, version: string } | null>}
 */
export async function findEtcd(root, env = process.env) {
  const { code, line } = await runBuilt(root, 'find-etcd.js', [], env);
  for (const { path, version, problem } of code === 0 ? JSON.parse(line) : []) {
    if (problem === null) return { path, version };
    say('etcd', `${path} cannot be used (${problem}); the app's settings say why`);
  }
  return null;
}

/**
 * Runs a program of the build, and returns its line of JSON, or else its last line. Node may print warnings around it.
 * @param {string} root @param {string} name @param {string[]} args @param {NodeJS.ProcessEnv} env
 */
async function runBuilt(root, name, args, env) {
  const { code, output } = await run(process.execPath, [join(root, 'out', 'main', name), ...args], { env });
  const lines = output.split('\n');
  return { code, line: lines.findLast((line) => /^[[{]/.test(line)) ?? lines.at(-1) ?? '' };
}

/** @param {string} root */
async function installEtcd(root) {
  if (!mayInstallPackages()) return false;
  const official = await installOfficial(root);
  if ('version' in official) {
    say('etcd', `installed the official ${official.version}, checked by its SHA-256`);
    return true;
  }
  say(
    'etcd',
    `the official release could not be had (${official.why}); Debian's is older, and cannot tell all that the app shows`,
  );
  const failure = await timed('etcd', `installing ${PACKAGES.join(', ')} with apt-get`, () =>
    installPackages(PACKAGES),
  );
  if (failure !== null) {
    say('etcd', `apt-get failed: ${failure.split('\n').at(-1) ?? ''}`);
    return false;
  }
  if (await serviceRuns())
    say('etcd', 'the package started a service of its own; to stop it: systemctl disable --now etcd');
  return true;
}

/** With systemd, Debian's package starts an etcd on the default ports. Our clusters use other ports. */
async function serviceRuns() {
  return onPath(['systemctl']) !== null && (await run('systemctl', ['is-active', 'etcd'])).code === 0;
}

/**
 * Installs the official release with the app's own code, which must have been built.
 * @param {string} root @param {string[]} version another one than the app offers @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<{ version: string } | { why: string }>}
 */
export async function installOfficial(root, version = [], env = process.env) {
  const { code, line } = await runBuilt(root, 'install-etcd.js', version, env);
  try {
    const told = JSON.parse(line);
    return code === 0 ? { version: String(told.version) } : { why: whyOf(told) };
  } catch {
    return { why: line };
  }
}

/** A failure's code, what it is about, and its reason where it has one. */
function whyOf(
  /** @type {{ code: string, url?: string, reason?: { kind: string } }} */ { code, url, reason },
) {
  return [code, url, reason?.kind].filter((part) => part !== undefined).join(', ');
}
