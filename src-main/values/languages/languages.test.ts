import { expect, it } from 'vitest';
import { check } from './languages';

it.each([
  [
    'yaml',
    'a:   010 # why\r\nb:\r\n     - "no"\r\n     - 1.0\r\nc:\r\n',
    'a: 010 # why\r\nb:\r\n  - "no"\r\n  - 1.0\r\nc:\r\n',
  ],
  ['yaml', 'a:  9007199254740993\n---\nb: !!int 2', 'a: 9007199254740993\n---\nb: !!int 2'],
  ['yaml', 'a:   1\ntoken: |\n  secret', 'a: 1\ntoken: |\n  secret'],
  ['yaml', 'a:   {{ .Values.x }}', null],
  ['yaml', '# only this', null],
  [
    'xml',
    '<?xml version="1.0"?><a><!--c--><b x="1"/><p>t <i>u</i></p></a>',
    '<?xml version="1.0"?>\n<a>\n  <!--c-->\n  <b x="1"/>\n  <p>t <i>u</i></p>\n</a>\n',
  ],
  ['xml', '<a xml:space="preserve"><b/></a>', null],
  ['toml', '  a=9007199254740993 # why', 'a = 9007199254740993 # why'],
  ['toml', 'a = """\nb=1\n"""', null],
  ['properties', ' a = b \\\r\n c = d\r\n# \\u', 'a=b \\\r\n c = d\r\n# \\u'],
] as const)('formats %s %j', (language, text, formatted) => {
  expect(check({ language, text })).toEqual({ mistake: null, formatted });
});

it.each([
  ['yaml', 'a: 1\na: 2', 5],
  ['xml', '<a></b></a>', 3],
  ['xml', '<a><b></a>', 6],
  ['xml', '<a/><b/>', 4],
  ['toml', 'a = 1\nb = ?', 10],
  ['properties', 'a=\\\\u \\u12', 6],
] as const)('says where %s %j is wrong', (language, text, at) => {
  expect(check({ language, text })).toMatchObject({ mistake: { at }, formatted: null });
});

it('does not call TOML invalid because its names are too deep to compare', () => {
  const text = `${'a.'.repeat(50_000)}a=1`;
  expect(check({ language: 'toml', text })).toEqual({ mistake: null, formatted: null });
});
