import { basename, dirname } from 'node:path';
import { fromText } from '@shared/bytes';
import { ROOT, type Role } from '@shared/contract/access';
import type { ClusterFileSummary } from '@shared/contract/cluster-files';
import type { FormatOptions, ImportFormat } from '@shared/contract/key-formats';
import { clusterName, type ClusterTuning, defaultTuning, MAX_NAME_LENGTH } from '@shared/contract/local';
import type { ClusterSecurity } from '@shared/contract/local-security';
import { isVersionOrMinor } from '@shared/etcd/versions';
import { DEFAULT_SIZE } from '@shared/local/defaults';
import * as v from 'valibot';
import { isFailure } from '../base/failure';
import { isForFiles } from './flags';
import type { FieldPath, Report } from './parse';
import { permissionOf } from './permissions';
import type { WrittenFile } from './schema';

export interface KeyValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** A file to import, as the cluster file names it in the field `at`. */
export interface Import {
  readonly file: string;
  readonly prefix: string;
  readonly format: ImportFormat | undefined;
  readonly options: FormatOptions;
  readonly at: FieldPath;
}

/** Without a password, a user signs in with a certificate, and root gets one that Quorate makes. */
export interface Account {
  readonly name: string;
  readonly password: string | { readonly env: string } | undefined;
  readonly roles: readonly string[];
}

/** What a cluster file describes, with the defaults for what it leaves out. */
export interface Blueprint {
  readonly name: string;
  readonly nodes: number;
  readonly etcd: string | null;
  readonly security: ClusterSecurity;
  /** With the security `password`, authentication is on whatever this says. */
  readonly hasAuth: boolean;
  readonly tuning: ClusterTuning;
  /** In the order in which they are written. */
  readonly keys: readonly ({ readonly values: readonly KeyValue[] } | Import)[];
  readonly users: readonly Account[];
  readonly roles: readonly Role[];
}

/** Throws for settings that no local cluster can have. */
export type CheckTuning = (tuning: ClusterTuning, size: number, security: ClusterSecurity) => void;

/** Fills in the defaults for the file at `path`, and reports the fields that do not fit together. */
export function blueprintOf(
  written: WrittenFile,
  path: string,
  checkTuning: CheckTuning,
  report: Report,
): Blueprint {
  const { name = folderName(path), nodes = DEFAULT_SIZE, security = 'none' } = written;
  const etcd = written.etcd?.replace(/^v/i, '') ?? null;
  if (etcd !== null && !isVersionOrMinor(etcd)) report('version', ['etcd']);
  const users = [...(written.users ?? [])].map(([user, { password, roles = [] }]) => {
    if (password === undefined && user !== ROOT && security !== 'mutual-tls')
      report('missing', ['users', user, 'password']);
    for (const [index, role] of roles.entries())
      if (role !== ROOT && !written.roles?.has(role))
        report('no-role', ['users', user, 'roles', index], role);
    return { name: user, password, roles };
  });
  const hasAuth = written.auth ?? users.length > 0;
  if (security === 'password' && written.auth === false) report('auth-off', ['auth']);
  const tuning = tuningOf(written, (each) => checkTuning(each, nodes, security), report);
  return {
    name,
    nodes,
    etcd,
    security,
    hasAuth,
    tuning,
    users,
    keys: keysOf(written, report),
    roles: rolesOf(written, report),
  };
}

export function summaryOf({ tuning, keys, users, roles, ...shape }: Blueprint): ClusterFileSummary {
  const variables = users.flatMap(({ password }) => (typeof password === 'object' ? password.env : []));
  return {
    ...shape,
    extraFlags: tuning.extraFlags,
    keys: keys.reduce((sum, part) => sum + ('values' in part ? part.values.length : 0), 0),
    imports: keys.flatMap((part) => ('file' in part ? part.file : [])),
    users: users.map(({ name }) => name),
    roles: roles.map(({ name }) => name),
    variables: [...new Set(variables)],
  };
}

function folderName(path: string): string {
  const name = v.safeParse(
    clusterName,
    basename(dirname(path))
      .slice(0, MAX_NAME_LENGTH)
      .replace(/\p{Cs}$/u, ''),
  );
  return name.success && name.output !== '.' ? name.output : 'cluster';
}

function tuningOf(
  { tuning: given = {} }: WrittenFile,
  check: (tuning: ClusterTuning) => void,
  report: Report,
): ClusterTuning {
  const tuning: ClusterTuning = {
    heartbeatMs: given.heartbeatMs ?? defaultTuning.heartbeatMs,
    electionMs: given.electionMs ?? defaultTuning.electionMs,
    quotaBytes: given.quotaBytes ?? defaultTuning.quotaBytes,
    snapshotCount: given.snapshotCount ?? defaultTuning.snapshotCount,
    autoCompaction: given.autoCompaction ?? defaultTuning.autoCompaction,
    extraFlags: given.extraFlags ?? [],
  };
  const refusalOf = (checked: ClusterTuning) => {
    try {
      check(checked);
      return null;
    } catch (error) {
      if (!isFailure(error)) throw error;
      return error.value;
    }
  };
  const refusal = refusalOf({ ...tuning, extraFlags: [] });
  if (refusal?.code === 'ELECTION_TIMEOUT_TOO_SHORT')
    report('min', ['tuning', 'electionMs'], String(refusal.data.minimumMs));
  else if (refusal) report('whole', ['tuning', 'autoCompaction', 'retention']);
  for (const [index, flag] of tuning.extraFlags.entries())
    if (!isForFiles(flag) || refusalOf({ ...defaultTuning, extraFlags: [flag] }))
      report(
        flag.startsWith('-') && !/^[^=]*\s/.test(flag) ? 'flag' : 'not-a-flag',
        ['tuning', 'extraFlags', index],
        flag,
      );
  return tuning;
}

function keysOf({ keys = [] }: WrittenFile, report: Report): Blueprint['keys'] {
  const parts = keys instanceof Map ? [{ values: keys }] : [keys].flat();
  return parts.map((part, index) => {
    const at = ['keys', index];
    if (typeof part === 'string') return { file: part, prefix: '', format: undefined, options: {}, at };
    if ('values' in part)
      return {
        values: [...part.values].map(([key, value]) => ({
          key: Buffer.from(key),
          value: Buffer.from(value),
        })),
      };
    if ('file' in part) {
      const { file, prefix = '', format, ...options } = part;
      return { file, prefix, format, options, at };
    }
    const values = [...part.escaped].flatMap(([name, text]) => {
      const [key, value] = [fromText(name), fromText(text)];
      if (key.ok && value.ok) return { key: key.bytes, value: value.bytes };
      report('escape', [...at, 'escaped', name]);
      return [];
    });
    return { values };
  });
}

function rolesOf({ roles }: WrittenFile, report: Report): Role[] {
  return [...(roles ?? [])].map(([name, written]) => {
    if (name === ROOT && written.length > 0) report('root-role', ['roles', name]);
    const permissions = written.flatMap((each, index) => {
      const permission = permissionOf(each);
      if (typeof permission !== 'string') return permission;
      report(permission, ['roles', name, index]);
      return [];
    });
    return { name, permissions };
  });
}
