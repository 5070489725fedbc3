import { mount } from '@vue/test-utils';
import { expect, it } from 'vitest';
import SecretData from './SecretData.vue';

const dataOf = (entries: number, value: string) =>
  Object.fromEntries(Array.from({ length: entries }, (_, index) => [`k${index}`, btoa(value)]));
const shownOf = (whole: object) => mount(SecretData, { props: { text: JSON.stringify(whole) } }).text();

it('a certificate is shown whole', () => {
  expect(shownOf({ kind: 'Secret', data: dataOf(3, 'x'.repeat(4000)) })).not.toContain('…');
});

it.each([
  ['many long entries', { kind: 'Secret', data: dataOf(100, 'x'.repeat(4000)) }],
  [
    'a long name, which stands before each entry',
    { kind: 'SecretList', items: [{ metadata: { name: 'x'.repeat(4000) }, data: dataOf(100, 'a') }, {}] },
  ],
])('little text is drawn of a Secret with %s', (_what, whole) => {
  expect(shownOf(whole).length).toBeLessThan(40_000);
});
