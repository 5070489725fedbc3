import type { DrillRun, ReportFormat } from '@shared/contract/drills';
import type { ProgramReport } from '@shared/contract/program-drills';
import type { Language } from '@shared/language';
import { expect, it } from 'vitest';
import { textsIn } from '../../base/texts';
import { reportText } from './report-text';

const survived: ProgramReport = {
  verdict: 'survived',
  exitStatus: null,
  members: ['n1', 'n2'],
  methods: [{ method: 'Put', succeeded: 1200, failed: 3 }],
  failures: [{ status: 14, message: 'etcdserver: leader changed', methods: ['Put'], count: 3 }],
  skipped: 0,
  outage: { duration: 1_340_000, isOpen: false },
  faults: [{ kind: 'kill', nodes: ['n1'], isTouched: true, success: { member: 'n2', after: 1_300_000 } }],
  watches: { lost: 0, resumed: 0 },
  leases: { kept: 1, lost: 0, pending: 0 },
  findings: [],
};

async function textOf(
  format: ReportFormat,
  change: Partial<ProgramReport>,
  title = 'Kill',
  language: Language = 'en',
) {
  const run: DrillRun = {
    title,
    nodes: 3,
    startedAt: '2027-01-10T09:00:00.000Z',
    program: { command: 'PASSWORD=secret npm start' },
    cluster: { id: 'c', name: 'c', etcd: '3.6.1' },
    steps: [],
    step: 0,
    page: 0,
    awaits: null,
    phase: { kind: 'judged', report: { ...survived, ...change } },
  };
  const seen = { picture: () => '', stories: [], changedTo: null, seconds: 8 };
  const said = { language, words: (await textsIn(language)).drill, dictionary: {} };
  return (reportText(format, run, seen, said) ?? '').replace(/ +/g, ' ');
}

it('says what the calls met, and what Quorate cannot see', async () => {
  const text = await textOf('md', {});
  for (const part of [
    'Your program survived.',
    '| Calls | 1,200 succeeded, 3 failed |',
    '| Longest time without a success | 1.34 s |',
    '| Leases | 1 kept, 0 lost, 0 not yet renewed |',
    '| Killed n1 | yes | after 1.3 s, at n2 |',
    '| Unavailable | 3 | Put | etcdserver: leader changed |',
    'It does not see refused connections',
  ])
    expect(text).toContain(part);
  expect(await textOf('md', {}, 'Kill', 'zh-CN')).toContain('| 已杀死 n1 | 是 |');
});

it('says when no fault hit the program', async () => {
  const faults = survived.faults.map((fault) => ({ ...fault, isTouched: false }));
  expect(await textOf('md', { faults })).toContain('No fault hit a member that it was using.');
});

it('leaves the command out, because reports are passed around', async () => {
  for (const format of ['md', 'json', 'html', 'junit'] as const)
    expect(await textOf(format, {})).not.toContain('secret');
});

it('JUnit XML passes only a program that survived', async () => {
  expect(await textOf('junit', {})).toContain('tests="1" failures="0"');
  expect(await textOf('junit', { verdict: 'tls' })).toContain('tests="1" failures="1"');
  expect(await textOf('junit', { verdict: 'ended-early', exitStatus: 0 })).toContain(
    '<failure type="ended-early" message="Your program did not survive. It ended before the drill did, with status 0.',
  );
});

it('JUnit XML holds any text', async () => {
  const text = '"]]></a>&\u0000\u001b\ud800\uffff😀';
  const xml = await textOf(
    'junit',
    { failures: [{ status: 2, message: text, methods: [], count: 1 }] },
    text,
  );
  expect(xml).toContain('name="&quot;]]&gt;&lt;/a&gt;&amp;\\u0000\\u001b\ufffd\ufffd😀"');
  // The production Char of XML 1.0.
  expect(xml).toMatch(/^[\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]*$/u);
  expect(xml).not.toContain('</a>');
});
