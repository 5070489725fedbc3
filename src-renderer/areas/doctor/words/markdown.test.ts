import type { HealthReport } from '@shared/contract/doctor';
import { expect, it } from 'vitest';
import { markdownOf } from './markdown';
import { targetOption } from './remedies';

const silent = [{ level: 'unknown', kind: 'noAnswer', member: 'n3' } as const];
const report: HealthReport = {
  at: '2027-01-10T03:00:00.000Z',
  versions: ['3.6.18'],
  findings: [
    {
      check: 'quota',
      level: 'warning',
      evidence: [
        {
          level: 'warning',
          kind: 'quota',
          member: '# <img>\n[a](b)',
          bytes: 2 ** 20,
          totalBytes: 2 ** 20,
          share: 1,
        },
      ],
    },
    { check: 'lag', level: 'unknown', evidence: silent },
    { check: 'reads', level: 'unknown', evidence: silent },
    { check: 'alarms', level: 'ok', evidence: [{ level: 'ok', kind: 'noAlarm' }] },
  ],
  skipped: [{ check: 'hashes', reason: 'onRequest' }],
};

it('the names in a report stay text in Markdown', () => {
  const text = markdownOf(report, '*prod*', targetOption('connection', '*prod*'));
  expect(text).toContain('# Health report of \\*prod\\*\n');
  expect(text).toMatch(/^- \\# \\<img>.*\\\[a\]\(b\) uses 100 % of its quota/m);
  expect(text).toContain('    quorate compact --connection=CONNECTION\n');
});

it('checks that could not be made for one reason are said once, and never among those that passed', () => {
  const text = markdownOf(report, 'prod', targetOption('connection', 'prod'));
  expect(text).toContain('**1 warning, 2 checks could not be made, 1 check passed**');
  expect(text).toContain('## Could not check: Lag behind the leader, Reads\n\n- n3 does not answer.\n');
  expect(text).toContain('## 1 check passed\n\n- **Alarms**: No alarm is raised.\n');
});

it('a full file that is mostly free is to be defragmented, and not compacted again', () => {
  const figures = { bytes: 2 ** 25, totalBytes: 2 ** 25, share: 1, freeBytes: 30 * 2 ** 20 };
  const evidence = [{ level: 'critical', kind: 'quota', member: 'n1', ...figures } as const];
  const findings = [{ check: 'quota', level: 'critical', evidence } as const];
  const text = markdownOf({ ...report, findings }, 'prod', targetOption('connection', 'prod'));
  expect(text).toMatch(/About 30\sMiB of that is free inside the file/);
  expect(text).toContain('    quorate defrag --connection=prod');
  expect(text).not.toMatch(/compact/i);
});
