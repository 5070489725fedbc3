import { expect, it } from 'vitest';
import { members } from './members';

it('the question before an alarm is disarmed names that alarm', () => {
  const input = { connection: { kind: 'remote', id: 'r1' }, alarm: { memberId: 'ab', kind: 'nospace' } };
  expect(members.disarm['~orpc'].meta.intentOf?.(input)).toMatchObject({
    action: 'disarm',
    subject: 'NOSPACE',
  });
});
