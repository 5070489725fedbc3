import type { PlanRequest, ReadyPlan } from '@shared/contract/changes';
import type { JobOf } from '@shared/contract/jobs';
import { expect, it, test, vi } from 'vitest';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import { toasts } from '../ui/overlays/toast';
import {
  bytes,
  changeJob,
  changeOf,
  counts,
  done,
  failed,
  keysChanged,
  planOf,
  production,
  rowOf,
  staging,
} from './change.fixture';
import { openedReview, openReview, type Review } from './review';
import { changeWindow } from './window.fixture';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);

const engine = fakeEngine.changes;
const page = changeWindow();
const source = { kind: 'connection', connection: staging, prefix: bytes('/next/') } as const;
const target = { connection: production, prefix: bytes('/app/') };
const compare: PlanRequest = { kind: 'compare', source, target, remove: true };
const APPLY = 'Apply 3 to production';
const lastRequest = () => engine.plan.mock.lastCall?.[0];
const canPress = (name: string) => !page.button(name).element.disabled;

async function review(plan: Partial<ReadyPlan> = {}, more: Partial<Review> = {}): Promise<void> {
  await page.open();
  engine.check.mockResolvedValue();
  engine.apply.mockResolvedValue({ job: 'j1', change: 'c1' });
  page.plan.value = planOf(plan);
  page.rows.rows.value = [
    rowOf(4, 'new', '/app/a'),
    rowOf(6, 'changed', '/app/b'),
    rowOf(9, 'removed', '/app/c'),
  ];
  openReview({ title: 'Compare', request: compare, ...more });
  await page.settle();
}

async function end(job: JobOf<'applyChange'>): Promise<void> {
  page.jobs.value = { jobs: [job] };
  await page.settle();
}

test('names both sides, counts the rows, and says how they will be written', async () => {
  await review();
  expect(page.get('[aria-label=Where]').text()).toMatch(/^staging\s*\/next\/\s*to\s*production\s*\/app\//);
  expect(page.textsOf('[role=radio]')).toEqual([
    'All changes 3',
    'New 1',
    'Changed 1',
    'Removed 1',
    'Equal 7',
  ]);
  expect(page.textsOf('[role=option]')).toEqual(['New/app/a', 'Changed/app/b', 'Removed/app/c']);
  expect(page.text()).toContain('One transaction: all or nothing. You can undo it.');
  expect(canPress(APPLY)).toBe(true);
});

test('says beforehand that a change takes batches and is too large to undo', async () => {
  await review({ writing: { kind: 'batches', batches: 1200 }, canUndo: false });
  expect(page.text()).toContain('1,200 batches: others can see it half done. It is too large to undo.');
});

test('a count filters the rows, and the check box above them takes only those', async () => {
  await review();
  await page.press('Removed 1');
  expect(page.rows.asked()).toEqual({ plan: 'p1', kinds: ['removed'] });
  await page.press('1 of 1 checked');
  expect(engine.check).toHaveBeenCalledWith({ plan: 'p1', rows: { kinds: ['removed'] }, isChecked: false });
});

test('Space unchecks the active row, and nothing is applied until the engine has that', async () => {
  await review();
  engine.check.mockReturnValue(new Promise(() => undefined));
  await page.get('[role=listbox]').trigger('keydown', { key: ' ' });
  expect(engine.check).toHaveBeenCalledWith({ plan: 'p1', rows: { indexes: [4] }, isChecked: false });
  expect(canPress(APPLY)).toBe(false);
});

test('says so when a new plan has replaced the rows that the user chose', async () => {
  await review();
  await page.press('3 of 3 checked');
  page.plan.value = planOf({ plan: 'p2' });
  await page.settle();
  expect(page.text()).toContain('your choice of rows was reset');
});

test('a comparison is swapped, unless its source is the past', async () => {
  await review();
  await page.press('Swap direction');
  expect(lastRequest()).toEqual({
    ...compare,
    source: { kind: 'connection', ...target },
    target: { connection: staging, prefix: source.prefix },
  });
  openReview({ title: 'Compare', request: { ...compare, source: { ...source, revision: '1204' } } });
  await page.settle();
  expect(page.text()).toContain('at revision 1,204');
  expect(page.text()).not.toContain('Swap direction');
});

test('a move shows old and new names, and waits for a choice about collisions', async () => {
  const request: PlanRequest = { kind: 'move', source, to: bytes('/app/'), collisions: 'stop' };
  const found = { counts: counts({ new: 2, collision: 1 }), checked: counts({ new: 2 }) };
  await review({ kind: 'move', ...found, isStopped: true }, { request });
  page.rows.rows.value = [rowOf(0, 'collision', '/app/a', '/next/a')];
  await page.settle();
  expect(page.rows.asked()?.kinds).toEqual(['collision']);
  expect(page.textsOf('[role=option]')).toEqual(['Collision/next/ato/app/a']);
  expect(canPress('Move 2 keys in staging')).toBe(false);
  await page.press('Skip');
  expect(lastRequest()).toEqual({ ...request, collisions: 'skip' });
});

test('removing more than a hundred keys takes the name of the cluster', async () => {
  const many = counts({ removed: 101 });
  await review({ counts: many, checked: many });
  expect(canPress('Apply 101 to production')).toBe(false);
  await page.get('input[type=text]').setValue('production');
  expect(canPress('Apply 101 to production')).toBe(true);
});

it.each<[string, Partial<ReadyPlan>, string]>([
  ['a read-only connection', { writing: { kind: 'readOnly' } }, APPLY],
  ['no checked row', { checked: counts({}) }, 'Apply 0 to production'],
])('nothing is applied with %s', async (_what, plan, label) => {
  await review(plan);
  expect(canPress(label)).toBe(false);
  await page.get('[role=listbox]').trigger('keydown', { key: 'Enter', ctrlKey: true });
  expect(engine.apply).not.toHaveBeenCalled();
});

test('warns before it writes to a store of Kubernetes', async () => {
  let answer: (kind: 'kubernetes') => void = () => undefined;
  fakeEngine.keys.contents.store.mockReturnValue(new Promise((resolve) => (answer = resolve)));
  const connection = { kind: 'local', cluster: 'k' } as const;
  await review({ connection }, { request: { ...compare, target: { ...target, connection } } });
  expect(canPress('Apply 3 to control')).toBe(false);
  answer('kubernetes');
  await page.settle();
  expect(page.get('[role=alert]').text()).toContain('Kubernetes');
});

test('a change that is written closes the review, and offers Undo', async () => {
  const onApplied = vi.fn();
  await review({}, { onApplied });
  await page.press(APPLY);
  expect(onApplied).not.toHaveBeenCalled();
  await end(changeJob(done(3), 3));
  expect(openedReview.value).toBeNull();
  expect(onApplied).toHaveBeenCalledOnce();
  expect(toasts.value).toMatchObject([
    { title: 'Changed 3 keys', text: '/app/… in production', action: { label: 'Undo' } },
  ]);
});

test('a conflict names its keys, and the change can be reviewed again', async () => {
  await review();
  await page.press(APPLY);
  await end(changeJob(failed(keysChanged)));
  expect(page.text()).toContain('/app/a, /app/b, 1 more');
  await page.press('Review again');
  expect(engine.plan).toHaveBeenCalledTimes(2);
  expect(canPress(APPLY)).toBe(true);
});

test('an interrupted change says what was done, and goes on', async () => {
  await review();
  await page.press(APPLY);
  page.journal.value = [changeOf({ state: 'incomplete', written: 2 })];
  await end(changeJob({ state: 'cancelled', endedAt: '2026-11-27T12:00:01.000Z' }, 2));
  expect(page.text()).toContain('Changing 3 keys was cancelled. 2 of 3 were written.');
  await page.press('Continue…');
  expect(lastRequest()).toEqual({ kind: 'resume', change: 'c1', collisions: 'stop' });
  expect(page.textsOf('[role=radio]')).toContain('Done 7');
});

test('a change that fails after its dialog was closed says so in a toast', async () => {
  await review();
  await page.press(APPLY);
  await page.press('Close');
  await end(changeJob(failed({ code: 'CUT_SHORT', data: {} }), 2));
  expect(toasts.value).toMatchObject([
    { tone: 'warn', title: 'Changing 3 keys was cut short. At least 2 of 3 were written.' },
  ]);
});

test('the caller can take the checked rows in place of the job', async () => {
  const run = vi.fn(() => Promise.resolve());
  await review({ writing: { kind: 'readOnly' } }, { instead: { label: 'Fill the form', run } });
  await page.press('Fill the form');
  expect(run).toHaveBeenCalledWith(page.plan.value);
  expect(engine.apply).not.toHaveBeenCalled();
  expect(openedReview.value).toBeNull();
});
