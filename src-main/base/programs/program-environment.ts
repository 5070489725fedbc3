import { mkdir, rm, symlink } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { foreignVariables } from '@shared/contract/identity-variables';
import { programVariables } from '@shared/program-variables';
import type { Environment } from './user-environment';

/** How etcdctl reaches a cluster. */
export interface EtcdctlSetup {
  /** Its variables, with the password. */
  readonly env: Readonly<Record<string, string>>;
  readonly etcdctl: string | null;
}

/**
 * The whole environment of the user's program: `base` without what leads to another cluster, with this cluster's variables,
 * and with its etcdctl first on PATH. Makes `bin` in `folder`, which must last as long as the program.
 */
export async function programEnvironment(
  { env, etcdctl }: EtcdctlSetup,
  folder: string,
  base: Environment,
): Promise<Record<string, string>> {
  const stale = foreignVariables(env);
  const all: Record<string, string> = {};
  for (const [name, value] of Object.entries(base)) {
    // Windows ignores the case of names, and usually has `Path`.
    const usual = process.platform === 'win32' ? name.toUpperCase() : name;
    if (value !== undefined && !stale.includes(usual)) all[usual] = value;
  }
  if (etcdctl !== null)
    all['PATH'] = [await folderWithOnly(etcdctl, folder), all['PATH']].filter(Boolean).join(delimiter);
  return { ...all, ...programVariables(env) };
}

/** Its own folder may be /usr/bin. First on PATH, that would hide the user's choice of Node or Python. */
async function folderWithOnly(etcdctl: string, parent: string): Promise<string> {
  // A link needs a privilege there, and etcd has a folder of its own.
  if (process.platform === 'win32') return dirname(etcdctl);
  const link = join(parent, 'bin', 'etcdctl');
  await mkdir(dirname(link), { recursive: true });
  await rm(link, { force: true });
  await symlink(etcdctl, link);
  return dirname(link);
}
