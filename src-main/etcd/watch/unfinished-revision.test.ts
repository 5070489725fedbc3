import { expect, it } from 'vitest';
import { Lineage } from '../client/lineage';
import { UnfinishedRevision } from './unfinished-revision';

it('the responses that the watches of a connection work on share 512 MiB', () => {
  const lineage = new Lineage();
  const [one, two, three] = [1, 2, 3].map(() => new UnfinishedRevision(lineage));
  const large = 200 * 2 ** 20;
  expect([one?.take(large), two?.take(large), three?.take(large)]).toEqual([true, true, false]);
  one?.taken();
  expect(three?.take(large)).toBe(true);
});
