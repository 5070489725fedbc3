import type { FailureCode, FailureValue } from '@shared/contract/base/failures';
import { type ConnectionForm, type FormField, savedSecretFields } from './form';
import { secretWanted } from './route/route-failures';
import { secretFields } from './route/route-form';

/** The field that a failure of saving or testing belongs to; null when it belongs to none, or to one endpoint. */
export function fieldOf(failure: FailureValue, form: ConnectionForm): FormField | null {
  const secret = secretWanted(failure);
  if (failure.code === 'CERTIFICATE_UNREADABLE') return secret ? 'keyPassphrase' : failure.data.part;
  if (failure.code === 'PRESET_FAILED') return secret && 'sudoPassword';
  if (!secret) return FIELDS[failure.code] ?? null;
  const saved = savedSecretFields(form);
  const fitting = secretFields(form.route).filter(({ kind }) => kind === secret);
  // A hop is named after what ~/.ssh/config makes of it, which need not be what was typed.
  const named = fitting.filter(({ host, name }) =>
    'path' in failure.data
      ? name.endsWith(failure.data.path)
      : 'hop' in failure.data && failure.data.hop.includes(host),
  );
  const likely = named.length > 0 ? named : fitting;
  return (likely.find(({ field, typed }) => typed === '' && !saved.has(field)) ?? likely[0])?.field ?? null;
}

const FIELDS: Readonly<Partial<Record<FailureCode, FormField>>> = {
  NAME_TAKEN: 'name',
  AUTH_FAILED: 'password',
  PASSWORD_MISSING: 'password',
  SECRET_WITHHELD: 'password',
  AUTH_REQUIRED: 'user',
  CERTIFICATE_USER_UNKNOWN: 'user',
  CERTIFICATE_KEY_MISMATCH: 'key',
  CERTIFICATE_UNTRUSTED: 'ca',
  CERTIFICATE_OTHER_NAME: 'serverName',
  CLIENT_CERTIFICATE_REQUIRED: 'certificate',
  CLIENT_CERTIFICATE_REFUSED: 'certificate',
  PROXY_SIGN_IN_REQUIRED: 'proxyUser',
};
