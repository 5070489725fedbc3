import { expect, it } from 'vitest';
import { leavesOf } from '../../src-shared/language';
import { allTexts } from './all-texts';
import { hasEnglish, hasEnglishWord } from './english';
import { mistakesIn } from './mistakes';

it.each([
  [{}, 'a: missing'],
  [{ a: '删除 {key}', b: '多余' }, 'b: English has no such text'],
  [{ a: '删除' }, 'a: lacks {key}'],
  [{ a: '删除 {key} {name}' }, 'a: has no value for {name}'],
  [{ a: '删除 {key} | 删除 {key}' }, 'a: has too many plural forms'],
  [{ a: '删除 {key}@' }, "a: must write @ as {'@'}"],
])('the translation %j is refused', (translated, mistake) => {
  expect(mistakesIn(translated, { a: 'Delete {key}' })).toEqual([mistake]);
});

it('a translation may name the count, and needs no plural', () => {
  expect(mistakesIn({ a: '{n} 个键' }, { a: 'One key | Some keys' })).toEqual([]);
});

it('English is told from the terms that Chinese keeps', () => {
  expect(['Save', '已保存 in the folder'].map((text) => hasEnglish(text) || hasEnglishWord(text))).toEqual([
    true,
    true,
  ]);
  expect(
    ['Leader', 'TLS', '运行 etcdctl member list', '{a}/{b}'].filter(
      (text) => hasEnglish(text) || hasEnglishWord(text),
    ),
  ).toEqual([]);
});

it('no English is left in a translation', () => {
  const left = allTexts.flatMap(({ name, translated }) =>
    leavesOf(translated ?? {})
      .filter(([, text]) => hasEnglish(String(text)) || (typeof text === 'string' && hasEnglishWord(text)))
      .map(([key, text]) => `${name}.${key}: ${String(text)}`),
  );
  expect(left).toEqual([]);
});
