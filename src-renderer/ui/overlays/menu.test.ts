import { expect, it } from 'vitest';
import { inPlace, type MenuItem } from './menu';

const run = () => undefined;
const item = (id: string, label = id): MenuItem => ({ kind: 'item', id, label, run });

it('an open menu keeps its entries in their places', () => {
  expect(inPlace([item('start'), item('log')], [item('kill'), item('log', 'Show log')])).toEqual([
    { ...item('start'), disabled: true },
    item('log', 'Show log'),
    item('kill'),
  ]);
});
