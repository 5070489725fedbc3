import { expect, it } from 'vitest';
import { memberIds, sampleList, sampleMembers, sampleRow } from './sample';
import { isStranger } from './stranger';

const listed = { ...sampleMembers(), list: sampleList('n1', 'n2', 'n3') };
const named = (memberId: string, name: string) => ({ memberId, name, term: '7' });

it('a leader is a stranger when its ID is all that is known of it', () => {
  expect(isStranger({ ...listed, leader: named('beef', 'beef') })).toBe(true);
  expect(isStranger({ ...listed, leader: named('beef', 'n4') })).toBe(false);
  expect(isStranger({ ...listed, leader: null })).toBe(false);
  expect(isStranger(listed)).toBe(false);
});

it('a member that answers and is called by its ID is none', () => {
  const [id] = memberIds;
  expect(isStranger({ ...listed, rows: [sampleRow(0, { name: id })], leader: named(id, id) })).toBe(false);
});
