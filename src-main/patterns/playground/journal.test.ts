import { expect, it } from 'vitest';
import { withLine } from './journal';

const locks = (at: number) =>
  ({ at, what: { kind: 'locks', client: 'worker-1', token: String(at) } }) as const;
const kill = { at: 5, what: { kind: 'kill', client: 'worker-1' } } as const;

it('the journal names the latest holder before anything else happens, and counts the turns that it leaves out', () => {
  const journal = [locks(1), locks(2), locks(3), locks(4), kill, locks(6), locks(7)].reduce(withLine, []);
  expect(journal).toEqual([locks(7), locks(6), kill, { ...locks(4), skipped: 2 }, locks(1)]);
});
