import { isAbsolute } from 'node:path';
import { hasTls } from '@shared/contract/connection-spec';
import { identityVariables } from '@shared/contract/identity-variables';
import type { ProgramSettings, Snippet, SnippetNote } from '@shared/contract/snippets';
import { envText } from '@shared/env-text';
import { PROGRAM_FILES, QUOTE } from '@shared/patterns/programs';
import { programVariables } from '@shared/program-variables';
import type { ConnectForm } from '@shared/snippet-forms';
import { namespaceOf } from '../../etcd/client/credentials';
import { readPemFile } from '../../etcd/tls/pem';
import { filled } from '../templates/fill';
import { type Noted, OWN_FILES, plainKeyCommand } from './settings';

type Language = Exclude<ConnectForm, 'env'>;

const RUN: Readonly<Record<Language, string>> = {
  go: 'go mod init example && go mod tidy && go run .',
  // aetcd, which the patterns use, has no TLS. This library needs protobuf, but does not say so.
  python: 'pip install etcd-sdk-python protobuf && python3 main.py',
  node: 'npm install etcd3 && node main.mjs',
  java: 'jbang --deps io.etcd:jetcd-core:0.8.5 Main.java',
};

const JAVA_KEY = 'client-pkcs8.key';

/** A `.env` file with the names that `quorate run` sets. With a null password, its line is left for the user to fill in. */
export function envSnippet({ settings, notes }: Noted, password: string | null): Snippet {
  const { endpoints, serverName, user } = settings;
  const prefix = prefixOf(settings);
  if (prefix === null) return { files: [], run: null, notes: [{ kind: 'binaryNamespace' }] };
  const own = { ...(serverName && { ETCD_SERVER_NAME: serverName }), ...(prefix && { ETCD_PREFIX: prefix }) };
  const variables = programVariables({
    ETCDCTL_ENDPOINTS: endpoints.join(','),
    ...identityVariables({
      tls: endpoints.some(hasTls) ? settings : null,
      user: user === null ? null : { name: user, password },
    }),
  });
  const blank = user !== null && password === null ? '# ETCDCTL_PASSWORD=\n' : '';
  return {
    files: [{ name: '.env', text: envText({ ...variables, ...own }) + blank }],
    run: 'set -a && . ./.env && set +a',
    notes: serverName || prefix ? [...notes, { kind: 'notForEtcdctl' }] : [...notes],
  };
}

/** A program that reads one key. It takes each setting from the environment, and has the connection's as the default. */
export async function programSnippet(noted: Noted, language: Language): Promise<Snippet> {
  const obstacle = obstacleOf(noted.settings, language);
  if (obstacle) return { files: [], run: null, notes: [obstacle] };
  const { settings, notes } = forLibrary(noted, language);
  const literal = (text: string | null) => (text ? QUOTE[language](text) : null);
  const name = PROGRAM_FILES[language];
  const text = await filled(name, {
    run: RUN[language],
    endpoints: literal(settings.endpoints.join(',')),
    tls: settings.endpoints.some(hasTls),
    files: settings.ca !== null || settings.key !== null,
    ca: literal(settings.ca),
    certificate: literal(settings.certificate),
    key: literal(settings.key),
    serverName: literal(settings.serverName),
    skipVerify: settings.skipVerify,
    user: literal(settings.user),
    prefix: literal(prefixOf(settings)),
  });
  return {
    files: [{ name, text }],
    run: RUN[language],
    notes: settings.user === null ? [...notes] : [...notes, { kind: 'password' }],
  };
}

/** Why no program in that language can work; null when one can. */
function obstacleOf(settings: ProgramSettings, language: Language): SnippetNote | null {
  if (prefixOf(settings) === null) return { kind: 'binaryNamespace' };
  if (language !== 'go' && settings.endpoints.some((each) => each.startsWith('unix')))
    return { kind: 'socket' };
  if (language === 'node' && settings.serverName && settings.user) return { kind: 'nameWithUser' };
  return null;
}

/** Replaces the settings that a language's library cannot take. */
function forLibrary({ settings, notes }: Noted, language: Language): Noted {
  const { key, skipVerify, ca } = settings;
  if (skipVerify && (language === 'python' || language === 'node'))
    return {
      settings: { ...settings, ca: ca ?? OWN_FILES.ca },
      notes: [...notes, { kind: 'alwaysVerifies' }],
    };
  const isDecrypted = notes.some(({ kind }) => kind === 'encryptedKey');
  if (language !== 'java' || key === null || isDecrypted || isPkcs8(key)) return { settings, notes };
  return {
    settings: { ...settings, key: JAVA_KEY },
    notes: [...notes, { kind: 'javaKey', command: plainKeyCommand(key, JAVA_KEY) }],
  };
}

/** A preset's key, which is on another machine, is in an older format. */
function isPkcs8(key: string): boolean {
  try {
    return isAbsolute(key) && readPemFile(key).includes('BEGIN PRIVATE KEY');
  } catch {
    // The program says what is wrong with the file.
    return true;
  }
}

/** The namespace as text, '' for none; null when no variable can hold it. */
function prefixOf({ namespace }: ProgramSettings): string | null {
  const bytes = Buffer.from(namespaceOf(namespace ?? ''));
  const text = bytes.toString();
  return bytes.equals(Buffer.from(text)) && !/\p{Cc}/u.test(text) ? text : null;
}
