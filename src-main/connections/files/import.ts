import type { FailureValue } from '@shared/contract/base/failures';
import {
  CONNECTION_FILE_LIMITS,
  type ConnectionSettings,
  connectionSettings,
  type FileEntry,
  type ImportPreview,
} from '@shared/contract/connection-files';
import {
  connectionColours,
  type ConnectionDraft,
  connectionDraft,
  type ConnectionsState,
  type KeptPem,
  type PemPart,
} from '@shared/contract/connections';
import { colourNumber } from '@shared/connection-colour';
import { freeName, startingAccess } from '@shared/contract/starting-access';
import * as v from 'valibot';
import { Failure, isFailure } from '../../base/failure';
import { withHome } from '../../base/files/typed-path';
import type { Live } from '../../base/live';
import { readCertificates } from '../../etcd/tls/certificates';
import { pemOf } from '../../etcd/tls/pem';
import { partsOf } from '../stored/pem-files';
import { etcdmanagerSource } from './etcdmanager';
import { jsonContent } from './json-content';
import { quorateSource } from './quorate';
import type { ConnectionSource, Keep } from './source';
import { workbenchSource } from './workbench';

interface ConnectionFile {
  readonly name: string;
  readonly content: Uint8Array;
}

/** What an import needs of the saved connections. */
interface Remotes {
  readonly state: Live<ConnectionsState>;
  save(id: null, draft: ConnectionDraft): Promise<string>;
  keepPem(name: string, content: Uint8Array): KeptPem;
}

/** See `connectionFiles.preview`. */
export function previewImport(file: ConnectionFile, saved: readonly ConnectionSettings[]): ImportPreview {
  const source = sourceOf(file);
  return { format: source.format, entries: entriesOf(source, saved) };
}

/** See `connectionFiles.import`. */
export async function importConnections(file: ConnectionFile, chosen: readonly number[], remotes: Remotes) {
  const source = sourceOf(file);
  const keep: Keep = (name, content) => remotes.keepPem(name, content).path;
  const results: { at: number; name: string; failure: FailureValue | null }[] = [];
  for (const [at, entry] of entriesOf(source, remotes.state.value.connections).entries()) {
    if (entry.kind !== 'ready' || !chosen.includes(at)) continue;
    const { name } = entry.settings;
    try {
      await remotes.save(null, { ...draftOf(source, source.entries[at], keep), name });
      results.push({ at, name, failure: null });
    } catch (error) {
      if (!isFailure(error)) throw error;
      results.push({ at, name, failure: error.value });
    }
  }
  return results;
}

function sourceOf({ name, content }: ConnectionFile): ConnectionSource {
  const data = jsonContent(name, content);
  const source = workbenchSource(data) ?? etcdmanagerSource(data) ?? quorateSource(data, name);
  if (!source?.entries.length) throw new Failure('CONNECTION_FILE_UNKNOWN', { path: name });
  if (source.entries.length > CONNECTION_FILE_LIMITS.connections)
    throw new Failure('CONNECTION_FILE_TOO_LARGE', { path: name });
  return source;
}

function entriesOf(source: ConnectionSource, saved: readonly ConnectionSettings[]): FileEntry[] {
  const known = new Map(saved.map((each) => [identityOf(each), each.name]));
  const entries = source.entries.map((entry) => entryOf(source, entry, known));
  const valid = entries.filter((entry) => entry.kind !== 'invalid');
  const taken = saved.map(({ name }) => name);
  // Those that are saved already are rarely imported, so the others get the names first.
  for (const { settings } of valid.toSorted(
    (a, b) => Number(a.savedAs !== null) - Number(b.savedAs !== null),
  )) {
    settings.name = freeName(settings.name, taken);
    taken.push(settings.name);
  }
  return entries;
}

/** `known` has the names of the saved connections by `identityOf`. */
function entryOf(source: ConnectionSource, entry: unknown, known: ReadonlyMap<string, string>): FileEntry {
  const name = plainName(source.nameOf(entry));
  /** What each embedded file is for. Its name stands in for the path that it gets on import. */
  const embedded = new Map<string, readonly PemPart[]>();
  const check: Keep = (file, content) => {
    const parts = partsOf(pemOf(content));
    embedded.set(file, parts);
    return parts.length > 0 ? file : '';
  };
  try {
    const draft = draftOf(source, entry, check);
    const settings = v.parse(connectionSettings, draft);
    const listed = { name, settings, savedAs: known.get(identityOf(settings)) ?? null };
    if (runsProgram(settings)) return { kind: 'runs', ...listed };
    const failure = unreadableFile(settings, embedded);
    if (failure) return { kind: 'incomplete', ...listed, failure };
    const hasKey = [...embedded.values()].flat().includes('key');
    const hasSecrets = hasKey || draft.password !== null || Object.keys(draft.secrets ?? {}).length > 0;
    return { kind: 'ready', ...listed, hasSecrets };
  } catch (error) {
    if (!v.isValiError(error)) throw error;
    // Only the path: valibot's message quotes the value, which can be a secret.
    return { kind: 'invalid', name, field: v.getDotPath(error.issues[0]) ?? '' };
  }
}

/** Throws valibot's error for an entry that describes no valid connection. */
function draftOf(source: ConnectionSource, entry: unknown, keep: Keep): ConnectionDraft {
  const described = source.describe(entry, keep);
  const { endpoints, route, access } = described;
  const name = plainName(described.name) || plainName((endpoints[0] ?? '-').replace(/^https?:\/\//, ''));
  const starting = startingAccess(endpoints, route?.kind ?? 'direct');
  return v.parse(connectionDraft, {
    colour: connectionColours[colourNumber(name)],
    ...described,
    name,
    // A file can make a connection stricter, but never laxer.
    access: access === undefined || access === 'read-write' ? starting : access,
  });
}

/** A name from a file as a connection can have it: on one line, and not too long. */
function plainName(name: string): string {
  return freeName(
    name
      .normalize()
      .replaceAll(/\p{Cc}+/gu, ' ')
      .trim(),
    [],
  );
}

/** Quorate connects to a saved connection as soon as it shows its health, so saving one of these would run its program. */
function runsProgram({ route, tls }: ConnectionSettings): boolean {
  const isBuiltIn = ['direct', 'ssh', 'socks5', 'http-proxy'].includes(route.kind);
  return !isBuiltIn || tls.preset !== undefined;
}

/** Why the certificates that a connection names by path cannot be used here; null when they can. */
function unreadableFile(
  { tls }: ConnectionSettings,
  embedded: ReadonlyMap<string, unknown>,
): FailureValue | null {
  const onDisk = (path: string | null) => (path === null || embedded.has(path) ? null : withHome(path));
  try {
    readCertificates({ ca: onDisk(tls.ca), certificate: onDisk(tls.certificate), key: onDisk(tls.key) });
    return null;
  } catch (error) {
    if (isFailure(error)) return error.value;
    throw error;
  }
}

/** Two connections with the same text reach the same keys as the same user. */
function identityOf({ endpoints, user, namespace, route }: ConnectionSettings): string {
  const parts = [endpoints.toSorted(), user, namespace, route];
  return JSON.stringify(parts, (field, value: unknown) => (field === 'keyFile' ? undefined : value));
}
