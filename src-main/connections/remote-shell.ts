import { isDeepStrictEqual } from 'node:util';
import { hasTls } from '@shared/contract/connection-spec';
import { connectionColours, type ConnectionSpec, ROUND_TRIP_MS } from '@shared/contract/connections';
import { type MemberRow, withoutLearners } from '@shared/contract/members';
import type { EtcdctlNote } from '@shared/contract/terminal';
import { identityVariables } from '@shared/contract/identity-variables';
import { Failure } from '../base/failure';
import { derived, type Live } from '../base/live';
import { AdaptiveTimeouts } from '../etcd/adaptive-timeouts';
import type { ClusterGroup } from '../etcd/cluster-identity';
import { systemTls } from '../etcd/tls/security';
import { compareVersions, type Etcdctl, isSameMinor } from './etcdctl-choice';
import type { ConnectionRecord } from './stored/records';

/** What a shell needs for a connection. */
export interface ConnectionShell {
  /** Variables for etcdctl: endpoints, certificates, user. */
  readonly env: Readonly<Record<string, string>>;
  /** What etcdctl asks instead of the endpoints in `env`, as it changes; absent where those stay. */
  readonly endpoints?: Live<string>;
  /** More notes, which come and go while the shell runs. */
  readonly liveNotes?: Live<readonly EtcdctlNote[]>;
  /** Path of the etcdctl to use; null when there is none. */
  readonly etcdctl: string | null;
  /** How long etcdctl waits to connect, and for an answer; absent when its defaults are enough. Milliseconds. */
  readonly timeoutMs?: number;
  /** The only endpoints that may get the password in `env`; absent without a user. */
  readonly signsInAt?: readonly string[];
  /** What the user should know about it. */
  readonly notes: readonly EtcdctlNote[];
  /** What its prompt shows: the connection and its colour's number in `connectionColours`. */
  readonly prompt: { readonly name: string; readonly colour: number };
}

export interface RemoteShellOptions {
  /** What the prompt shows. */
  readonly connection: Pick<ConnectionRecord, 'name' | 'colour'>;
  /** A member's name or one of the endpoints; null for all endpoints. */
  readonly member: string | null;
  readonly etcdctl: Etcdctl | null;
  /** The cluster's version, if known: see `clusterVersion`. */
  readonly version: string | null;
  /** The members as last seen. */
  readonly rows: readonly MemberRow[];
  /** Whether the engine does TLS for etcdctl: see `ShellEnds`. */
  readonly isRelayed?: boolean;
}

/**
 * Makes an etcdctl of any version from 3.4 on talk to a connection. etcdctl has no option for another server name:
 * if the connection has one, etcdctl refuses the certificate, and a note says so. It asks for a password that is null.
 * NOT_FOUND when the member is unknown.
 */
export function remoteShell(
  spec: ConnectionSpec<string | null>,
  { connection: { name, colour }, member, etcdctl, version, rows, isRelayed = false }: RemoteShellOptions,
): ConnectionShell {
  const { endpoints, user, roundTripMs = ROUND_TRIP_MS.usual } = spec;
  const tls = spec.tls ?? systemTls;
  const secure = !isRelayed && endpoints.some(hasTls);
  // etcdctl uses the first endpoint's scheme for all of them, which would send the password to an https one in the clear.
  const wanted = endpointsOf(endpoints, member, rows);
  const fits = (endpoint: string) => isRelayed || hasTls(endpoint) === wanted.some(hasTls);
  const env = {
    ...(needsApiVersion(etcdctl) && { ETCDCTL_API: '3' }),
    ETCDCTL_ENDPOINTS: wanted.filter(fits).join(','),
    ...identityVariables({ tls: secure ? tls : null, user }),
  };
  const prompt = {
    name: member === null ? name : `${name}/${member}`,
    colour: connectionColours.indexOf(colour),
  };
  const notes = [...versionNotes(etcdctl, version), ...(secure ? nameNotes(tls) : [])];
  if (spec.namespace) notes.push({ kind: 'namespace', prefix: spec.namespace });
  if (!wanted.every(fits)) notes.push({ kind: 'onlyTls' });
  return {
    env,
    etcdctl: etcdctl?.path ?? null,
    notes,
    prompt,
    ...(user !== null && { signsInAt: endpoints.filter(fits) }),
    ...timeoutFor(roundTripMs, rows),
  };
}

/** etcdctl has 2 s to connect and sign in, which takes up to five round trips. Milliseconds. */
const SLOW_MS = 400;
/** How long etcdctl waits for an answer by default. Milliseconds. */
const COMMAND_MS = 5000;

/** A link counts as slow until its members have answered fast, and always when its connection has a raised round trip. */
function timeoutFor(roundTripMs: number, rows: readonly MemberRow[]): Pick<ConnectionShell, 'timeoutMs'> {
  const measured = rows.flatMap((row) => row.roundTripMs ?? []);
  const isFast = measured.length > 0 && Math.max(...measured) < SLOW_MS;
  if (isFast && roundTripMs <= ROUND_TRIP_MS.usual) return {};
  return {
    timeoutMs: Math.ceil(new AdaptiveTimeouts(Math.max(roundTripMs, ...measured)).answerMs(COMMAND_MS)),
  };
}

/** A socket that does not exist, which etcdctl names in its error. */
const NOBODY = 'unix:///different-clusters';

/** What is known of a connection now. */
export interface ConnectionNow {
  readonly record: ConnectionRecord;
  /** The password that was last saved for its user since the app started; null when none was. */
  readonly newPassword: string | null;
  /** The different clusters behind its endpoints; empty when there is no sign of several. */
  readonly clusters: readonly ClusterGroup[];
  /** The same for the endpoints that it had before a change. */
  readonly formerClusters: readonly ClusterGroup[];
  /** The endpoints that its client does not use: see `ClusterIdentity.isSpare`. */
  readonly spares: readonly string[];
  /** The same before a change. */
  readonly formerSpares: readonly string[];
}

/**
 * Lets a shell that began with the record `before` follow its connection. Its etcdctl is blocked while its endpoints
 * lead to different clusters. Choosing one cluster does not unblock it, because the shell keeps its endpoints. Like the client,
 * it leaves out spare endpoints.
 */
export function following(
  shell: ConnectionShell,
  before: ConnectionRecord,
  connection: Live<ConnectionNow>,
): ConnectionShell {
  const own = shell.env['ETCDCTL_ENDPOINTS'] ?? '';
  const liveNotes = derived(connection, (now): EtcdctlNote[] => {
    const { clusters, formerClusters } = now;
    const outdated = outdatedNote(shell, before, now);
    const isSplit = spans(own, clusters) || (outdated !== null && spans(own, formerClusters));
    const notes: EtcdctlNote[] = isSplit ? [{ kind: 'differentClusters' }] : [];
    if (outdated) notes.push(outdated);
    else if (now.record.name !== before.name) notes.push({ kind: 'renamed', name: now.record.name });
    return notes;
  });
  const endpoints = derived(connection, ({ spares, formerSpares }) => {
    const kinds = liveNotes.value.map(({ kind }) => kind);
    if (kinds.includes('differentClusters')) return NOBODY;
    return without(own, kinds.includes('outdated') ? formerSpares : spares);
  });
  const env = { ...shell.env, ETCDCTL_ENDPOINTS: without(own, connection.value.spares) };
  return { ...shell, env, liveNotes, endpoints };
}

/** Takes and returns endpoints as in ETCDCTL_ENDPOINTS. A shell for one member keeps it, even if it is spare. */
function without(asked: string, spares: readonly string[]): string {
  const used = asked.split(',').filter((endpoint) => !spares.includes(endpoint));
  return used.length > 0 ? used.join(',') : asked;
}

/** Whether endpoints, as in ETCDCTL_ENDPOINTS, lead to more than one of the clusters. */
function spans(asked: string, clusters: readonly ClusterGroup[]): boolean {
  const all = asked.split(',');
  return clusters.filter(({ endpoints }) => endpoints.some((each) => all.includes(each))).length > 1;
}

/**
 * The note for a shell that began with the record `before`; null while it reaches what the connection reaches now. A
 * running shell cannot get other variables, and its password must not go to other endpoints.
 */
function outdatedNote(
  { env }: ConnectionShell,
  before: ConnectionRecord,
  { record: now, newPassword }: ConnectionNow,
): EtcdctlNote | null {
  const reach = ({ endpoints, user, tls, route }: ConnectionRecord) => ({
    endpoints: new Set(endpoints),
    user,
    tls,
    route,
  });
  const hasPassword = newPassword === null || newPassword === env['ETCDCTL_PASSWORD'];
  if (hasPassword && isDeepStrictEqual(reach(before), reach(now))) return null;
  return { kind: 'outdated', name: before.name, endpoints: env['ETCDCTL_ENDPOINTS']?.split(',') ?? [] };
}

/**
 * The oldest version that a member reports: a cluster during an upgrade still speaks that version's API. null when
 * no member reports one.
 */
export function clusterVersion(rows: readonly MemberRow[]): string | null {
  const versions = rows.flatMap(({ status }) => (status ? [status.version] : []));
  return versions.sort(compareVersions)[0] ?? null;
}

function versionNotes(etcdctl: Etcdctl | null, cluster: string | null): readonly EtcdctlNote[] {
  if (!etcdctl) return [{ kind: 'missing', cluster }];
  if (cluster === null || isSameMinor(etcdctl.version, cluster)) return [];
  return [{ kind: 'otherMinor', etcdctl: etcdctl.version, cluster }];
}

/** Without verification any name in the certificate is accepted. */
function nameNotes({ serverName, skipVerify }: ConnectionRecord['tls']): readonly EtcdctlNote[] {
  return serverName === null || skipVerify ? [] : [{ kind: 'serverName', name: serverName }];
}

/** etcdctl after 3.5 knows just one API, and prints a warning when it sees the variable. */
function needsApiVersion(etcdctl: Etcdctl | null): boolean {
  const [major = 0, minor = 0] = (etcdctl?.version ?? '').split('.').map(Number);
  return major === 3 && minor < 6;
}

function endpointsOf(
  endpoints: readonly string[],
  member: string | null,
  rows: readonly MemberRow[],
): readonly string[] {
  if (member === null) return withoutLearners(endpoints, rows);
  if (endpoints.includes(member)) return [member];
  const named = rows.filter(({ name }) => name === member).map(({ endpoint }) => endpoint);
  if (named.length === 0) throw new Failure('NOT_FOUND', { what: 'node', name: member });
  return named;
}
