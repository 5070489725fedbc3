import type { ClientFinding } from '@shared/contract/client-findings';
import { findingIn } from '@shared/story/finding-sentences';
import { expect, it } from 'vitest';
import { textsIn } from './index';

const at = '2026-01-02T03:04:05.678Z';
const finding: ClientFinding = {
  id: '1',
  process: { pid: 1, name: 'node app.js' },
  evidence: { kind: 'polling', keys: { kind: 'key', key: '/{n}/$&', end: '' }, reads: 120, forMs: 6000 },
  others: 1,
  foundAt: at,
  resolvedAt: null,
};

it.each([
  ['en', 'Polls /{n}/$& 20 times a second instead of watching', 'There is 1 more such case.'],
  ['zh-CN', '每秒轮询 20 次，而不是监听：键 /{n}/$&', '另有 1 处同类情况。'],
] as const)(
  'a report in %s words a finding, and leaves its key as it is',
  async (language, title, others) => {
    const words = findingIn((await textsIn(language)).drill.wording, finding);
    expect(words.title).toBe(title);
    expect(words.evidence).toContain(others);
  },
);
