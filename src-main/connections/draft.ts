import { CLIENT_KEY_PASSPHRASE, secretNamesOf } from '@shared/contract/connection-secrets';
import type { ConnectionDraft, ConnectionSecrets } from '@shared/contract/connections';
import { isEncryptedKey, readCertificates } from '../etcd/tls/certificates';
import { withFullPaths } from './paths';
import { type ConnectionRecord, passwordName } from './stored/records';

/** A draft, with its secrets apart from its settings. */
interface ReadDraft {
  readonly settings: Omit<ConnectionRecord, 'id' | 'secrets'>;
  /** The secrets that the user has typed, and that the settings use. */
  readonly typed: ConnectionSecrets;
  /** The names of the secrets that are taken from the saved connection, if it has them. */
  readonly keptNames: readonly string[];
}

export function readDraft(draft: ConnectionDraft): ReadDraft {
  const { name, colour, endpoints, user, tls, roundTripMs, access, namespace, route } = withFullPaths(draft);
  const { password, secrets = {}, metricsUrls = [] } = draft;
  const used = secretNamesOf(draft);
  const typed = only(
    secrets,
    used.filter((each) => secrets[each] !== ''),
  );
  const keptNames = used.filter((each) => !(each in secrets));
  const settings = {
    ...{ name, colour, endpoints, user, tls, roundTripMs, access, namespace, route },
    ...(metricsUrls.length > 0 && { metricsUrls }),
  };
  if (user === null) return { settings, typed, keptNames };
  if (password === null) return { settings, typed, keptNames: [...keptNames, passwordName(user)] };
  return { settings, typed: { ...typed, [passwordName(user)]: password }, keptNames };
}

/**
 * Fails with CERTIFICATE_UNREADABLE or CERTIFICATE_KEY_MISMATCH unless the files can be used. An encrypted key is checked only
 * with a typed passphrase: the passphrase may be saved, or follow later.
 */
export function checkCertificates({ settings: { tls }, typed }: Omit<ReadDraft, 'keptNames'>): void {
  if (tls.preset) return;
  const passphrase = typed[CLIENT_KEY_PASSPHRASE];
  const isLocked = passphrase === undefined && tls.key !== null && isEncryptedKey(tls.key);
  readCertificates(isLocked ? { ...tls, certificate: null, key: null } : tls, passphrase);
}

/** Those of the secrets that have one of the names. */
export function only(secrets: ConnectionSecrets, names: readonly string[]): ConnectionSecrets {
  return Object.fromEntries(Object.entries(secrets).filter(([name]) => names.includes(name)));
}
