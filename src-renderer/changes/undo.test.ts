import { beforeEach, expect, it, test, vi } from 'vitest';
import { runCommand } from '../actions/commands';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import { toasts } from '../ui/overlays/toast';
import { changeJob, changeOf, done, failed, keysChanged, staging } from './change.fixture';
import { openedReview } from './review';
import { announceChange } from './undo';
import { changeWindow } from './window.fixture';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);

const { undo } = fakeEngine.changes;
const page = changeWindow();
const undoOf = (change: string) => ({ kind: 'undo', change, collisions: 'stop' });
beforeEach(async () => {
  undo.mockResolvedValue({ job: 'j1', change: 'c2' });
  await page.open();
});

async function undoInToast(): Promise<void> {
  await page.settle();
  announceChange('c1', { title: 'Saved' });
  toasts.value.at(-1)?.action?.run();
  await page.settle();
}

test('Undo in a toast needs no review', async () => {
  const job = changeJob(done(3), 3);
  page.jobs.value = { jobs: [{ ...job, about: { ...job.about, action: 'undo' } }] };
  await undoInToast();
  expect(undo).toHaveBeenCalledWith({ change: 'c1' });
  expect(toasts.value.at(-1)).toMatchObject({ title: 'Undid the change of 3 keys', action: undefined });
  expect(openedReview.value).toBeNull();
});

it.each([
  ['at once', () => void undo.mockRejectedValue(keysChanged)],
  ['in its job', () => void (page.jobs.value = { jobs: [changeJob(failed(keysChanged))] })],
])('an undo that is refused %s opens the review', async (_when, refuse) => {
  refuse();
  await undoInToast();
  expect(openedReview.value?.request).toEqual(undoOf('c1'));
});

test('a large undo is reviewed first', async () => {
  page.journal.value = [changeOf({ total: 1001 })];
  await undoInToast();
  expect(undo).not.toHaveBeenCalled();
  expect(openedReview.value?.request).toEqual(undoOf('c1'));
});

test('the command takes the last change of the shown cluster that is not undone', async () => {
  expect(runCommand('changes.undo')).toBe(false);
  page.journal.value = [
    changeOf({ id: 'c4', connection: staging }),
    changeOf({ id: 'c3', kind: 'undo', undoes: 'c2' }),
    changeOf({ id: 'c2', undo: 'undone' }),
    changeOf(),
  ];
  await page.settle();
  runCommand('changes.undo');
  await page.settle();
  expect(openedReview.value?.request).toEqual(undoOf('c1'));
});

test('the list says what was changed and where, and why there is no undo', async () => {
  page.journal.value = [
    changeOf({ id: 'c3', kind: 'put', subject: '/app/a', written: 1, total: 1 }),
    changeOf({ id: 'c2', kind: 'delete', connection: staging, undo: 'tooLarge' }),
    changeOf({ kind: 'import', state: 'cutShort', written: 2, undo: 'earlierRun' }),
  ];
  runCommand('changes.show');
  await page.settle();
  expect(page.textsOf('li')).toEqual([
    expect.stringMatching(/^Saved 1 key\/app\/a in production.*Undo…$/),
    expect.stringMatching(/^Deleted 3 keys\/app\/… in staging.*Too large to undo$/),
    expect.stringMatching(/^Importing 3 keys was cut short: at least 2 written.*restarted since.*Continue…$/),
  ]);
  await page.press('Undo…');
  expect(openedReview.value?.request).toEqual(undoOf('c3'));
  expect(page.textsOf('li')).toEqual([]);
});
