import { expect, it } from 'vitest';
import { MASK, maskSecrets, secretData } from './secrets';

it.each([
  ['a URL', '{"conn_url":"postgres://app:hunter2@db:5432/x"}', 'postgres://app:'],
  ['a URL whose password has an @', 'redis://:a@hunter2@cache', '@cache'],
  ['a URL with escaped slashes', '"amqp:\\/\\/me@x.com:hunter2@h"', 'me@x.com'],
  ['a JDBC URL', 'jdbc:postgresql://h/d?user=u&password=hunter2&ssl=true', '&ssl=true'],
  ['a query in Go’s JSON', '{"dsn":"x://h?a=1\\u0026Password=hunter2","b":1}', '","b":1}'],
  ['a Redis URL without a user', 'redis://hunter2@cache:6379', '@cache:6379'],
  ['a Helm template', 'kind: Secret\nstringData:\n{{- if .x }}\n  pw: hunter2', 'pw: '],
  ['a Secret with comments', 'kind: Secret # x\ndata:\n# y\n  pw: hunter2', 'pw: '],
  ['PEM', '-----BEGIN RSA PRIVATE KEY-----\nhunter2\n-----END RSA PRIVATE KEY-----\nrest', 'rest'],
  ['PEM that was cut', '{"key":"-----BEGIN PRIVATE KEY-----\\nhunter2', '"key"'],
  [
    'a Secret in YAML',
    'data:\n  pw: hunter2\n  b: |\n    x: hunter2\n\n    hunter2\nkind: Secret\ntype: Opaque',
    'pw: ',
  ],
  ['a Secret on one line', 'kind: Secret\nstringData: {pw: hunter2}\ntype: Opaque', 'type: Opaque'],
  ['kubectl’s copy', 'kind: Secret\nmetadata:\n  annotations:\n    last: hunter2\n  name: db', 'name: db'],
  ['a Secret in JSON', '{"kind":"Secret","data":{"pw":"hunter2"}}', '"pw"'],
  [
    'a List in JSON',
    '{"kind":"List","items":[{"kind":"Secret","data":{"pw":"hunter2"}},{"data":{"a":"open"}}]}',
    'open',
  ],
  ['a URL whose password is a long token', `mysql://app:${'hunter2'.repeat(200)}@db`, '@db'],
  ['a URL whose password has slashes', 'postgres://app:3x/hunter2+/y==@db/x', '@db/x'],
  ['a URL whose password has slashes and dashes', 'postgres://app:hunter2-a/b@db/x', '@db/x'],
  ['a SecretList', '{"kind":"SecretList","items":[{"metadata":{"annotations":{"last":"hunter2"}}}]}', 'last'],
  ['YAML with a byte order mark', '\uFEFFkind: Secret\ndata:\n  pw: hunter2', 'pw: '],
  ['YAML with a space before its colons', 'kind : Secret\ndata :\n  pw : hunter2', 'pw : '],
  ['YAML with tabs', 'kind:\tSecret\ndata:\n  pw:\thunter2', 'pw: '],
  ['YAML with its kind on the next line', 'kind:\n  Secret\ndata:\n  pw: hunter2', 'pw: '],
  ['a List in YAML', 'items:\n- data:\n    pw: hunter2\n  kind: Secret\nkind: List', 'kind: Secret'],
])('hides the secret in %s, and keeps the rest', (_, text, kept) => {
  const masked = maskSecrets(text);
  expect(masked).not.toContain('hunter2');
  expect(masked).toContain(MASK);
  expect(masked).toContain(kept);
});

it.each([
  'http://registry:4873/@scope/name http://[::1]:80/a@b',
  '{"url":"http://a:2379","mail":"a@b"}',
  '-----BEGIN CERTIFICATE-----\nabc\n-----END CERTIFICATE-----',
  'kind: ConfigMap\ndata:\n  kind: Secret',
  '{"ref":{"kind":"Secret"},"data":{"a":1}}',
])('leaves %j as it is', (text) => {
  expect(maskSecrets(text)).toBe(text);
});

it.each([
  ['deep and wide', 500, 5000],
  ['too deep for the stack', 100_000, 0],
  ['inflated', 1, 2 ** 20],
])('hides a Secret that is %s, and does not make it longer', (_, depth, width) => {
  const lists = `${'['.repeat(depth)}${'1,'.repeat(width)}1${']'.repeat(depth)}`;
  const text = `{"kind":"Secret","data":{"pw":"hunter22"},"more":${lists}}`;
  const masked = maskSecrets(text);
  expect(masked.includes('hunter22')).toBe(false);
  expect(masked.length).toBeLessThanOrEqual(text.length);
});

it.each([
  ['data:\n  a.b: YQ==\nkind: Secret\nmetadata:\n  name: YQ==', ['a.b']],
  ['[{"kind":"Secret","metadata":{"name":"db"},"data":{"a":"YQ=="}},{"kind":"Secret"}]', ['db/a']],
  ['data:\n  a: YQ==\nkind: ConfigMap', []],
])('finds the data of Secrets in %j', (text, names) => {
  expect(secretData(text)).toEqual(names.map((name) => ({ name, base64: 'YQ==' })));
});

it.each([
  ['items', `{"kind":"SecretList","items":[${'{},'.repeat(20_000)}{}]}`],
  ['other parts', `{"kind":"Secret","data":{"a":"b"},"x":[${'[],'.repeat(30_000)}0]}`],
  ['passwords', ';pwd=a'.repeat(20_000)],
  ['entries in JSON', `{"kind":"Secret","data":[${'0,'.repeat(20_000)}0]}`],
  ['entries in YAML', `kind: Secret\ndata:\n${' a: 1\n'.repeat(20_000)}`],
])('hides all of a Secret with too many %s', (_, text) => {
  expect(maskSecrets(text).slice(0, 20)).toBe(MASK);
});

it('hides a Secret of a million blank lines whole, instead of reading them all', () => {
  expect(maskSecrets(`kind: Secret\ndata:\n${' \n'.repeat(1_000_000)}`)).toBe(MASK);
});

it('hides all of a text that has a Secret and is not quite JSON', () => {
  const secret = '{"kind":"Secret","data":{"pw":"hunter2"}}';
  expect([`\uFEFF${secret}`, `${secret}\n${secret}`].map(maskSecrets)).toEqual([MASK, MASK]);
});

it('does not repeat an overlong name of a Secret for each entry', () => {
  const secret = { kind: 'Secret', metadata: { name: 'n'.repeat(100_000) }, data: { a: '' } };
  expect(secretData(JSON.stringify([secret, secret])).map(({ name }) => name.length)).toEqual([255, 255]);
});
