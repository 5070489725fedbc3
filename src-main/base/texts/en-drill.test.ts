import { expect, it } from 'vitest';
import { drill } from './en-drill';

it('a read in a report names the node that was asked', () => {
  const read = { kind: 'read', node: 'n2', running: 1, linearizable: false, serializable: true } as const;
  expect(drill.note(read)).toBe(
    'At n2, with 1 running: linearizable read not answered, serializable read answered',
  );
});
