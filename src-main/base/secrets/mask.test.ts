import { generateKeyPairSync } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { MASK } from '@shared/values/secrets';
import { expect, it } from 'vitest';
import { maskBytes, maskText } from './mask';

const base64 = (text: string | Buffer) => Buffer.from(text).toString('base64');
const SECRET = 'apiVersion: v1\ndata:\n  x1: hunter2\nkind: Secret\ntype: Opaque\n';

/** A name, a text with hunter2 as its secret, and what stays readable. */
const SHAPES = [
  ['a URL', '{"conn_url":"postgres://app:hunter2@db:5432/x"}', 'postgres://app:'],
  ['a URL whose password has an @', 'redis://:a@hunter2@cache', '@cache'],
  ['a URL with escaped slashes', '"amqp:\\/\\/me@x.com:hunter2@h"', 'me@x.com'],
  ['a JDBC URL', 'jdbc:postgresql://h/d?user=u&password=hunter2&ssl=true', '&ssl=true'],
  ['a query in Go’s JSON', '{"dsn":"x://h?a=1\\u0026Password=hunter2","b":1}', '","b":1}'],
  ['a Redis URL without a user', 'redis://hunter2@cache:6379', '@cache:6379'],
  ['a Helm template', 'kind: Secret\nstringData:\n{{- if .x }}\n  x1: hunter2', 'x1: '],
  ['a Secret with comments', 'kind: Secret # x\ndata:\n# y\n  x1: hunter2', 'x1: '],
  ['PEM', '-----BEGIN RSA PRIVATE KEY-----\nhunter2\n-----END RSA PRIVATE KEY-----\nrest', 'rest'],
  ['PEM that was cut', '{"key":"-----BEGIN PRIVATE KEY-----\\nhunter2', '"key"'],
  [
    'a Secret in YAML',
    'data:\n  x1: hunter2\n  b: |\n    x: hunter2\n\n    hunter2\nkind: Secret\ntype: Opaque',
    'x1: ',
  ],
  ['a Secret on one line', 'kind: Secret\nstringData: {x1: hunter2}\ntype: Opaque', 'type: Opaque'],
  ['kubectl’s copy', 'kind: Secret\nmetadata:\n  annotations:\n    last: hunter2\n  name: db', 'name: db'],
  ['a Secret in JSON', '{"kind":"Secret","data":{"x1":"hunter2"}}', '"x1"'],
  [
    'a List in JSON',
    '{"kind":"List","items":[{"kind":"Secret","data":{"a":"hunter2"}},{"spec":{"a":"open"}}]}',
    'open',
  ],
  ['a URL whose password is a long token', `mysql://app:${'hunter2'.repeat(200)}@db`, '@db'],
  ['a URL whose password has slashes', 'postgres://app:3x/hunter2+/y==@db/x', '@db/x'],
  ['a URL whose password has slashes and dashes', 'postgres://app:hunter2-a/b@db/x', '@db/x'],
  ['a SecretList', '{"kind":"SecretList","items":[{"metadata":{"annotations":{"last":"hunter2"}}}]}', 'last'],
  ['YAML with a byte order mark', '\uFEFFkind: Secret\ndata:\n  x1: hunter2', 'x1: '],
  ['YAML with a space before its colons', 'kind : Secret\ndata :\n  x1 : hunter2', 'x1 : '],
  ['YAML with tabs', 'kind:\tSecret\ndata:\n  x1:\thunter2', 'x1: '],
  ['YAML with its kind on the next line', 'kind:\n  Secret\ndata:\n  x1: hunter2', 'x1: '],
  ['a List in YAML', 'items:\n- data:\n    x1: hunter2\n  kind: Secret\nkind: List', 'kind: Secret'],
  ['an indented Secret', SECRET.replace(/^/gm, '    '), 'type: Opaque'],
  ['a Secret with quoted names', '"data":\n  "x1": "hunter2"\n"kind": "Secret"', '"x1": '],
  ['a Secret in braces', '{kind: Secret, data: {x1: hunter2, x2: a hunter2}, type: Opaque}', 'type: Opaque'],
  ['a Secret with tags and anchors', 'kind: !!str Secret\ndata: &d\n  x1: hunter2\ntype: a', 'type: a'],
  ['a Secret in a string', JSON.stringify({ manifest: SECRET, n: 1 }), '"n":1'],
  ['a Secret in a block of YAML', `n: 1\nmanifest: |\n${SECRET.replace(/^/gm, '  ')}`, 'n: 1'],
  [
    'JSON in a string in a string',
    JSON.stringify([JSON.stringify([JSON.stringify({ token: 'hunter2' })])]),
    'token',
  ],
  ['Secrets on lines of JSON', '{"kind":"Secret","data":{"x1":"hunter2"}}\n'.repeat(2), '"x1"'],
  ['a field in JSON', '{"user":"app","dbPassword": "a\\"hunter2","port":1}', '"port":1'],
  ['a list in JSON', '{"tokens":["hunter2",{"a":"hunter2"}],"port":1}', '"port":1'],
  ['a field in YAML', 'db:\n  password: my hunter2 # x\n  port: 1', '  port: 1'],
  ['a quoted field in YAML', "client_secret: 'it''s hunter2'\nport: 1", 'port: 1'],
  ['a block in YAML', 'api-key: |\n  hunter2\n\n  name: hunter2\nport: 1', 'port: 1'],
  ['a list in YAML', 'tokens:\n- hunter2\n- hunter2\nport: 1', 'port: 1'],
  ['a mapping in YAML', 'credentials:\r\n  a: hunter2\r\n  type: basic\r\nport: 1', 'type: basic'],
  ['a container’s variable in YAML', '- name: DB_PASS\n  value: hunter2\n- name: PORT', '- name: PORT'],
  ['a container’s variable in JSON', '[{"name":"API_TOKEN","value":"hunter2"},{"name":"PORT"}]', 'PORT'],
  ['.env', 'PORT=1\nexport PGPASSWORD=a hunter2\nJWT_SECRET="a\nhunter2"\nHOST=db', 'HOST=db'],
  ['a password that begins with a bracket', 'PASSWORD={a:}hunter2\nHOST=db', 'HOST=db'],
  ['.env in a string', JSON.stringify({ env: 'A=1\nTOKEN=hunter2\nHOST=db' }), 'HOST=db'],
  ['properties', 'spring.datasource.password = hunter2\nport = 1', 'port = 1'],
  ['XML', '<db><password>hunter2</password><add key="token" value="hunter2"/><port/></db>', '<port/>'],
  ['a DSN of libpq', '{"dsn":"host=db password=a&hunter2 dbname=x"}', ' dbname=x"}'],
  ['a DSN of ADO.NET', 'Server=db;Password=my hunter2;Database=x', ';Database=x'],
  ['a DSN of MySQL', 'app:a/hunter2@tcp(db:3306)/x', '@tcp(db:3306)/x'],
  ['a command line', 'app --password hunter2 --token=hunter2 --port 1', '--port 1'],
  ['base64 in a field', `a: ${base64('password=hunter2')}\nport: 1`, 'port: 1'],
  [
    'JSON with the value first',
    '[{"value":"hunter2","name":"DB_PASSWORD"},{"value":"80","name":"PORT"}]',
    '"80"',
  ],
  ['YAML with the value first', '- value: hunter2\n  name: DB_PASSWORD\n- value: open\n  name: A', 'open'],
  ['a variable for a key', 'STRIPE_KEY=hunter2\nPARTITION_KEY=user', 'PARTITION_KEY=user'],
  ['a pre-shared key', '{"psk":"hunter2","ssid":"home"}', 'home'],
  ['a connection string of Azure', 'AccountName=a;AccountKey=hunter2;Suffix=b', ';Suffix=b'],
  ['a continued line', 'db.password=a\\\n  hunter2\nport=1', 'port=1'],
  ['a token of GitHub', 'github: ghp_hunter2abcdef', 'github: ghp_'],
  ['a JWT', 'id: eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.hunter2', 'id: '],
  ['a token in a URL', 'https://hunter2@git.example/a', '@git.example/a'],
  ['a webhook of Slack', 'https://hooks.slack.com/services/T0/B0/hunter2', 'hooks.slack.com'],
  ['Docker’s logins', '{"auths":{"r.example":{"auth":"hunter2abc="}}}', 'r.example'],
  ['redis.conf', 'requirepass hunter2\nport 1', 'port 1'],
  ['.netrc', 'machine h login u password hunter2', 'login u'],
  ['SQL', "CREATE USER a WITH PASSWORD 'it''s hunter2';", 'CREATE USER a'],
  ['a call of curl', 'curl -u admin:hunter2 http://a', 'http://a'],
  ['a call of mysql', 'mysql -u app -phunter2 shop', ' shop'],
] as const;

it.each(SHAPES)('hides the secret in %s, and keeps the rest', (_, text, kept) => {
  const masked = maskText(text);
  expect(masked).not.toContain('hunter2');
  expect(masked).toContain(MASK);
  expect(masked).toContain(kept);
});

it.each(SHAPES)('hides %s inside base64, gzip and both', (_, text) => {
  const wrapped = base64(text).replace(/.{76}/g, '$&\n');
  for (const value of [base64(text), wrapped, gzipSync(text), base64(gzipSync(text))])
    expect(maskBytes(Buffer.from(value))?.trim()).toBe(MASK);
});

it.each([
  'http://registry:4873/@scope/name http://[::1]:80/a@b http://secrets:8200/v1',
  '{"url":"http://a:2379","mail":"a@b"}',
  '-----BEGIN CERTIFICATE-----\nabc\n-----END CERTIFICATE-----',
  'kind: ConfigMap\ndata:\n  a: b',
  '{"token_ttl":30,"max_tokens":4096,"tokenizer":"bpe","bypass":"x","passive":1,"password":"","token":null}',
  'secretName: db\npassword_file: /run/db\nautomountServiceAccountToken: true\nproxy_pass: http://a',
  '- serviceAccountToken:\n    expirationSeconds: 3607\n    path: token\n- secret:\n    secretName: db',
  '{"secret":{"secretName":"db","defaultMode":420}}',
  '{"cert":"q83vEjRWeJCrze8SNFZ4kPw0=","a":"b"}',
  'Forgot your password? Ask for a token.',
  base64('{"replicas":3,"image":"shop"}'),
])('leaves %j as it is', (text) => {
  expect(maskText(text)).toBe(text);
});

it('JSON stays JSON, in its own layout', () => {
  expect(maskText('{ "pass": 1234,\n  "secrets": {"a": [1, true]} }')).toBe(
    `{ "pass": "${MASK}",\n  "secrets": {"a": ["${MASK}", true]} }`,
  );
});

it('hides a private key in DER, also inside base64', () => {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const der = privateKey.export({ type: 'pkcs8', format: 'der' });
  expect([maskBytes(der), maskText(`a: ${base64(der)}`)]).toEqual([MASK, `a: ${MASK}`]);
  expect(maskBytes(publicKey.export({ type: 'spki', format: 'der' }))).toBeNull();
});

it.each([
  ['Latin-1', Buffer.from('# café\nurl=postgres://u:hunter2@db/x', 'latin1')],
  ['UTF-16', Buffer.from('\uFEFFpassword=hunter2', 'utf16le')],
  ['MessagePack', Buffer.from('\x81\xa8password\xa7hunter2', 'latin1')],
  ['a Secret whose data is an alias', Buffer.from('a: &a\n  x: hunter2\nkind: Secret\ndata: *a')],
  ['a text with too many secrets', Buffer.from(';pwd=a'.repeat(20_000))],
])('hides all of %s', (_, value) => {
  expect(maskBytes(value)).toBe(MASK);
});
