import { expect, it } from 'vitest';
import { secretData } from './secrets';

it.each([
  ['data:\n  a.b: YQ==\nkind: Secret\nmetadata:\n  name: YQ==', ['a.b']],
  ['[{"kind":"Secret","metadata":{"name":"db"},"data":{"a":"YQ=="}},{"kind":"Secret"}]', ['db/a']],
  ['data:\n  a: YQ==\nkind: ConfigMap', []],
])('finds the data of Secrets in %j', (text, names) => {
  expect(secretData(text)).toEqual(names.map((name) => ({ name, base64: 'YQ==' })));
});

it('does not repeat an overlong name of a Secret for each entry', () => {
  const secret = { kind: 'Secret', metadata: { name: 'n'.repeat(100_000) }, data: { a: '' } };
  expect(secretData(JSON.stringify([secret, secret])).map(({ name }) => name.length)).toEqual([255, 255]);
});
