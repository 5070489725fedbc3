import { isUtf8 } from 'node:buffer';
import { toText } from '@shared/bytes';
import { type Role, ROOT, type User } from '@shared/contract/access';
import { KEYS_FILE } from '@shared/contract/cluster-files';
import { type Cluster, type ClusterTuning, defaultTuning } from '@shared/contract/local';
import { withoutRemoved } from '@shared/contract/nodes';
import { minorName } from '@shared/etcd/versions';
import { Scalar, stringify } from 'yaml';
import type { KeyValue } from './blueprint';
import { isForFiles } from './flags';
import { writtenPermission } from './permissions';

interface Accounts {
  readonly hasAuth: boolean;
  readonly users: readonly User[];
  readonly roles: readonly Role[];
}

/** The file of a cluster, without what is the default. `accounts` is null when they are unknown, and `keys` when they are in `KEYS_FILE`. */
export function clusterYaml(
  cluster: Pick<Cluster, 'name' | 'nodes' | 'version' | 'security' | 'tuning'>,
  accounts: Accounts | null,
  keys: readonly KeyValue[] | null,
): string {
  const { hasAuth = cluster.security === 'password', users: all = [], roles = [] } = accounts ?? {};
  const security = cluster.security === 'password' && !hasAuth ? 'none' : cluster.security;
  // Quorate makes root wherever authentication is on.
  const users = all.filter((user) => user.name !== ROOT || !hasAuth || user.roles.length > 1);
  const file = {
    name: cluster.name,
    nodes: withoutRemoved(cluster.nodes).length,
    etcd: minorName(cluster.version),
    security: security === 'none' ? undefined : security,
    auth: hasAuth === (security === 'password' || users.length > 0) ? undefined : hasAuth,
    tuning: tuningOf(cluster.tuning),
    roles: mapOf(
      roles
        .filter(({ name }) => name !== ROOT)
        .map(({ name, permissions }) => [name, permissions.map(writtenPermission)]),
    ),
    users: usersOf(users, security !== 'mutual-tls'),
    keys: keys ? keysOf(keys) : [KEYS_FILE],
  };
  return stringify(file, { lineWidth: 0, aliasDuplicateObjects: false });
}

/** Nothing is written for an empty one. */
function mapOf(entries: readonly (readonly [string, unknown])[]): Map<unknown, unknown> | undefined {
  return entries.length > 0
    ? new Map(entries.map(([name, value]) => [quotedIfNeeded(name), quotedIfNeeded(value)]))
    : undefined;
}

/** The library would write `<<` as a merge, and a block that begins with blank lines loses their spaces. */
function quotedIfNeeded(value: unknown): unknown {
  const isNeeded = typeof value === 'string' && /^(<<$|\s)/.test(value);
  return isNeeded ? Object.assign(new Scalar(value), { type: Scalar.QUOTE_DOUBLE }) : value;
}

function tuningOf({ extraFlags, ...settings }: ClusterTuning) {
  const defaults = new Map<string, unknown>(Object.entries(defaultTuning));
  const changed = Object.entries(settings).filter(([name, value]) => value !== defaults.get(name));
  const flags = extraFlags.filter(isForFiles);
  return mapOf(flags.length > 0 ? [...changed, ['extraFlags', flags]] : changed);
}

/** Each password is left to an environment variable of its own. */
function usersOf(users: readonly User[], havePasswords: boolean) {
  const taken = new Set<string>();
  const variableOf = (name: string) => {
    const stem = `${name
      .toUpperCase()
      .replace(/[^A-Z\d]+/g, '_')
      .replace(/^(?=\d)/, '_')}_PASSWORD`;
    const variable = taken.has(stem) ? `${stem}_${taken.size + 1}` : stem;
    taken.add(variable);
    return variable;
  };
  return mapOf(
    users.map(({ name, roles }) => [
      name,
      { password: havePasswords && name !== ROOT ? { env: variableOf(name) } : undefined, roles },
    ]),
  );
}

function keysOf(keys: readonly KeyValue[]) {
  const isText = ({ key, value }: KeyValue) => isUtf8(key) && isUtf8(value);
  const plain = (bytes: Uint8Array) => Buffer.from(bytes).toString();
  const values = mapOf(keys.filter(isText).map(({ key, value }) => [plain(key), plain(value)]));
  const escaped = mapOf(
    keys.filter((each) => !isText(each)).map(({ key, value }) => [toText(key), toText(value)]),
  );
  return escaped ? [...(values ? [{ values }] : []), { escaped }] : values;
}
