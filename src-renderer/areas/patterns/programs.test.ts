import { expect, it } from 'vitest';
import { LANGUAGES, programOf } from './programs';

const values = { endpoints: ['http://a:1', 'http://b:2'], name: '/mine', ttl: 77 };

it.each(LANGUAGES)('each %s program has the given values in place of its examples', async (language) => {
  for (const pattern of ['discovery', 'config', 'election', 'lock'] as const) {
    const program = await programOf(pattern, language, values);
    expect(program.match(/http:\/\/a:1,http:\/\/b:2|\/mine/g)).toHaveLength(2);
    expect(program).not.toMatch(/2379|\b10\b/);
  }
});

it.each([
  ['go', String.raw`"'\"\n\\ü$& ttl=1"`],
  ['python', String.raw`"'\"\n\\ü$& ttl=1"`],
  ['node', String.raw`'\'\"\n\\ü$& ttl=1'`],
  ['java', `"'\\"\\n\\\\\\u00fc$& ttl=1"`],
  ['etcdctl', `''\\''"\n\\ü$& ttl=1'`],
] as const)('a name stays within its quotes in %s', async (language, literal) => {
  expect(await programOf('lock', language, { ...values, name: `'"\n\\ü$& ttl=1` })).toContain(literal);
});
