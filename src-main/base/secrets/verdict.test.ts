import { MASK } from '@shared/values/secrets';
import { expect, it } from 'vitest';
import { maskedStart, maskedValue, NO_KEY } from './verdict';

const of = (key: string, value: string) => maskedValue(Buffer.from(key), Buffer.from(value));

it.each([
  '/app/db/password',
  'DB_PASSWORD',
  '/ci/githubToken',
  '/app/api-key',
  '/secrets/stripe',
  'app.secret',
])('hides the value of %s', (key) => expect(of(key, 'hunter2')).toBe(MASK));

it.each([
  ['/app/token_ttl', '30'],
  ['/passport/host', 'db'],
  ['/app/require-password', 'true'],
  ['/app/password', ''],
  ['/registry/configmaps/default/token', 'apiVersion: v1\nkind: ConfigMap'],
])('shows the value of %s', (key, value) => expect(of(key, value)).toBeNull());

const long = 'hunter2'.repeat(10_000);
it.each([
  ['a Secret whose kind comes last', `data:\n  a: ${long}\nkind: Secret`],
  [
    'such a Secret in base64',
    Buffer.from(`apiVersion: v1\ndata:\n  a: ${long}\nkind: Secret`).toString('base64'),
  ],
  ['a long field', `{"a":"é","token":"${long}"}`],
  ['a long password in a URL', `mysql://app:${long}@db`],
])('a row hides %s', (_, value) => {
  const masked = maskedStart(NO_KEY, Buffer.from(value));
  expect(masked).toContain(MASK);
  expect(masked).not.toContain('hunter2');
});

it('a row shows a large value without secrets', () => {
  expect(maskedStart(NO_KEY, Buffer.from(`{"a":"${'é '.repeat(10_000)}"}`))).toBeNull();
});
