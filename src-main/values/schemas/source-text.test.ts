import { expect, it } from 'vitest';
import { compile } from './compile';
import { inUtf8 } from './source-text';

const SOURCE = 'syntax = "proto3"; message Order { string id = 1; } // Café';

it('a source in UTF-16 compiles', () => {
  const file = { name: 'order.proto', content: Buffer.from(`\ufeff${SOURCE}`, 'utf16le') };
  expect(compile([inUtf8(file)])).toMatchObject({ types: ['Order'] });
});

it('a source that is not valid text is refused by its name, but a descriptor set need not be text', () => {
  const content = Buffer.from(SOURCE, 'latin1');
  expect(() => inUtf8({ name: 'order.proto', content })).toThrow('NOT_TEXT {"path":"order.proto"}');
  expect(inUtf8({ name: 'set.binpb', content }).content).toBe(content);
});
