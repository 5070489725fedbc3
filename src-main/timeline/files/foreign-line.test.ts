import { expect, it } from 'vitest';
import { foreignLine } from './foreign-line';

it('the name of a host in the journal is no longer than a prefix can be', () => {
  const MESSAGE = '{"ts":"2026-12-24T10:00:00Z","msg":"compacted"}';
  expect(foreignLine(JSON.stringify({ _HOSTNAME: 'h'.repeat(17_000), MESSAGE }))?.source).toHaveLength(400);
});
