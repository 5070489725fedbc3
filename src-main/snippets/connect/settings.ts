import { dirname } from 'node:path';
import { hasTls } from '@shared/contract/connection-spec';
import type { ConnectionSpec, TlsOptions } from '@shared/contract/connections';
import { presetFiles } from '@shared/contract/kubernetes-presets';
import type { ProgramSettings, SnippetNote } from '@shared/contract/snippets';
import { isEncryptedKey } from '../../etcd/tls/certificates';
import { shellCommand } from '../templates/fill';
import { tunnelFor } from './tunnel';

/** The files that the user puts beside the program, where Quorate has none that the program can read. */
export const OWN_FILES = { ca: 'ca.crt', certificate: 'client.crt', key: 'client.key' } as const;

export interface Noted {
  readonly settings: ProgramSettings;
  readonly notes: readonly SnippetNote[];
}

/** What a program needs to connect as Quorate does. `copies` is the folder of the certificates that Quorate keeps. Reads the key. */
export function settingsOf(spec: ConnectionSpec<unknown>, copies: string): Noted {
  // A client uses TLS for all endpoints or for none.
  const isSecure = spec.endpoints.some(hasTls);
  const endpoints = spec.endpoints.filter((each) => hasTls(each) === isSecure);
  const tls = isSecure ? spec.tls : null;
  const files = tls && filesOf(tls, copies);
  const { ca = null, certificate = null, key = null } = files ?? {};
  const settings = {
    endpoints,
    ca,
    certificate,
    key,
    serverName: tls?.serverName ?? null,
    skipVerify: tls?.skipVerify ?? false,
    user: spec.user?.name ?? null,
    namespace: spec.namespace ?? null,
  };
  const notes = files?.notes ?? [];
  const { route } = spec;
  if (!route || route.kind === 'direct') return { settings, notes };
  if (route.kind === 'socks5' || route.kind === 'http-proxy')
    return { settings, notes: [{ kind: 'proxy', address: `${route.host}:${route.port}` }, ...notes] };
  const { command, ...ends } = tunnelFor(route, endpoints, settings.serverName);
  return {
    settings: { ...settings, ...ends, ...(!isSecure && { serverName: null }) },
    notes: [{ kind: 'tunnel', command }, ...notes],
  };
}

function filesOf({ ca, certificate, key, preset }: TlsOptions, copies: string) {
  const notes: SnippetNote[] = [];
  if (preset) {
    const { folder, names } = presetFiles[preset.kind];
    notes.push({ kind: 'preset', files: names.map((name) => `${folder}/${name}`) });
    return { ...OWN_FILES, notes };
  }
  if ([ca, certificate, key].some((path) => path && dirname(path) === copies)) notes.push({ kind: 'copies' });
  if (key === null || !isEncryptedKey(key)) return { ca, certificate, key, notes };
  notes.push({ kind: 'encryptedKey', command: plainKeyCommand(key, OWN_FILES.key) });
  return { ca, certificate, key: OWN_FILES.key, notes };
}

/** Writes a key as unencrypted PKCS #8, which every library reads. */
export function plainKeyCommand(from: string, to: string): string {
  return shellCommand(['openssl', 'pkcs8', '-topk8', '-nocrypt', '-in', from, '-out', to]);
}
