import { CLIENT_KEY_PASSPHRASE, sudoSecretName } from '@shared/contract/connection-secrets';
import type { ConnectionSecrets } from '@shared/contract/connections';
import { causesOf, secretWanted } from '../../src-renderer/areas/connections/route/route-failures';
import { routeFormOf, secretFields } from '../../src-renderer/areas/connections/route/route-form';
import { failureOf } from '../../src-renderer/rpc/failure';
import { texts } from '../texts/index';
import type { Choice } from './choose-connection';

const words = texts.clusters.connection.secrets;

/** Thrown when only the user has a secret of a route or a key. `secret` is its name in the engine, and `what` in words. */
export class SecretNeeded extends Error {
  constructor(
    readonly choice: Choice,
    readonly secret: string,
    readonly what: string,
  ) {
    super('A secret is needed.');
  }
}

/** The first password of the route that is neither saved nor typed; null when it has them all. */
export function missingPassword(choice: Choice, typed: ConnectionSecrets): SecretNeeded | null {
  const found = unknownOfRoute(choice, typed).find(({ kind }) => kind === 'password');
  return found ? new SecretNeeded(choice, found.name, words.password(found.host)) : null;
}

/** Only a failure shows that a key is encrypted, or that sudo asks. Each secret is asked for once. */
export function secretThatFixes(
  error: unknown,
  choice: Choice,
  typed: ConnectionSecrets,
): SecretNeeded | null {
  const failure = failureOf(error);
  const code = failure && causesOf(failure).find(secretWanted)?.code;
  const once = (name: string, what: string) => (name in typed ? null : new SecretNeeded(choice, name, what));
  if (code === 'PRESET_FAILED' && choice.tls.preset) return once(sudoSecretName(choice.route), words.sudo);
  if (code === 'CERTIFICATE_UNREADABLE' && choice.tls.key)
    return once(CLIENT_KEY_PASSPHRASE, words.clientKey);
  const [key] = code === 'SSH_KEY_LOCKED' ? unknownOfRoute(choice, typed) : [];
  return key ? once(key.name, words.sshKey(key.host)) : null;
}

function unknownOfRoute({ route, saved }: Choice, typed: ConnectionSecrets) {
  return secretFields(routeFormOf(route, undefined)).filter(
    ({ name }) => !(name in typed) && !saved?.savedSecrets.includes(name),
  );
}
