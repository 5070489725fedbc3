import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ENDED_JOBS, incompleteCopies } from '@shared/contract/jobs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Failure } from '../base/failure';
import { silentLog } from '../base/log';
import { Jobs } from './jobs';
import { UnfinishedJobs } from './unfinished-jobs';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-jobs-'));
});
afterEach(() => rm(folder, { recursive: true }));

const open = () => new Jobs({ log: silentLog, unfinished: new UnfinishedJobs(folder, silentLog) });

const COPY = { change: 'c1', action: 'copy', subject: '/b/', total: 1, from: '/a/', to: '/b/' } as const;

const untilEnded = (signal: AbortSignal) =>
  new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(new Error('ended'))));

/** Deletes a folder until it is told to end. */
function remove(jobs: Jobs, prefix: string) {
  return jobs.run({
    kind: 'removePrefix',
    about: { prefix },
    connection: { kind: 'local', cluster: 'c1' },
    work: ({ signal, step, progress }) => {
      step('removingAll', {});
      progress({ done: 1000, total: 5000, unit: 'keys' });
      return untilEnded(signal);
    },
  });
}

it('a job that ran when the app was killed is said to be cut short at each start, until it is dismissed', async () => {
  const killed = open();
  const { id } = remove(killed, '/a/');
  await open().dispose();
  const next = open();
  expect(next.state.value.jobs).toMatchObject([
    {
      id,
      about: { prefix: '/a/' },
      progress: null,
      status: { state: 'failed', trouble: { kind: 'failure', failure: { code: 'CUT_SHORT' } } },
    },
  ]);
  next.dismiss(id);
  expect(next.state.value.jobs).toEqual([]);
  expect(open().state.value.jobs).toEqual([]);
  await killed.dispose();
});

it('jobs that ended before the app did are not told again', async () => {
  const jobs = open();
  const { id, ended } = remove(jobs, '/a/');
  await jobs.cancel(id);
  await ended;
  await jobs.dispose();
  expect(open().state.value.jobs).toEqual([]);
});

it('a deletion that closing the app stops is said to be cut short, unlike a search or one that the user cancelled', async () => {
  const jobs = open();
  const { id } = remove(jobs, '/a/');
  void jobs.cancel(remove(jobs, '/b/').id);
  jobs.run({ kind: 'searchValues', about: {}, connection: null, work: ({ signal }) => untilEnded(signal) });
  await jobs.dispose();
  expect(open().state.value.jobs).toMatchObject([
    { id, progress: { done: 1000, total: 5000 }, status: { trouble: { failure: { code: 'CUT_SHORT' } } } },
  ]);
});

it('a deletion that gets done while the app closes is not told again', async () => {
  const jobs = open();
  jobs.run({
    kind: 'removePrefix',
    about: { prefix: '/a/' },
    connection: null,
    work: ({ signal }) => untilEnded(signal).catch(() => ({ deleted: 1, count: 0 })),
  });
  await jobs.dispose();
  expect(open().state.value.jobs).toEqual([]);
});

it('of very many jobs that were cut short the latest are told', async () => {
  const killed = open();
  const ids = Array.from({ length: ENDED_JOBS + 5 }, (_, at) => remove(killed, `/${at}/`).id);
  expect(open().state.value.jobs.map(({ id }) => id)).toEqual(ids.slice(5));
  await killed.dispose();
});

it('a deletion that failed is still listed after a restart', async () => {
  const jobs = open();
  const { id, ended } = jobs.run({
    kind: 'removePrefix',
    about: { prefix: '/a/' },
    connection: null,
    work: () => Promise.reject(new Failure('NO_LEADER', { endpoint: '' })),
  });
  await ended;
  await jobs.dispose();
  expect(open().state.value.jobs).toMatchObject([{ id, status: { state: 'failed' } }]);
});

it('a failed copy outlasts later jobs and restarts, until it is dismissed', async () => {
  const jobs = open();
  const permitted = [{ key: Uint8Array.of(1), rangeEnd: Uint8Array.of(2), access: 'read' as const }];
  const { id } = jobs.run({
    kind: 'applyChange',
    about: COPY,
    connection: null,
    work: () =>
      Promise.reject(
        new Failure('PERMISSION_DENIED', { user: 'ann', action: 'Range', key: '/a/', permitted }),
      ),
  });
  for (let count = 0; count <= ENDED_JOBS; count++)
    await jobs.run({
      kind: 'searchValues',
      about: {},
      connection: null,
      work: () => Promise.resolve({ count }),
    }).ended;
  await jobs.dispose();
  await open().dispose();
  const later = open();
  expect(later.state.value.jobs).toMatchObject([
    { id, status: { trouble: { failure: { code: 'FAILED_EARLIER' } } } },
  ]);
  later.dismiss(id);
  expect(open().state.value.jobs).toEqual([]);
});

it('a copy that was cut short does not come back when its repeat is dismissed', async () => {
  const copy = {
    kind: 'applyChange',
    about: COPY,
    connection: null,
  } as const;
  const first = open();
  first.run({ ...copy, work: ({ signal }) => untilEnded(signal) });
  await first.dispose();
  const jobs = open();
  const { id, ended } = jobs.run({ ...copy, work: () => Promise.resolve({ written: 1, count: 0 }) });
  await ended;
  jobs.dismiss(id);
  expect([...jobs.state.value.jobs, ...open().state.value.jobs]).toEqual([]);
});

it('the jobs of the first format open, and its copies are still known to be incomplete', async () => {
  const at = '2026-11-27T12:00:00.000Z';
  const running = {
    connection: null,
    startedAt: at,
    progress: null,
    step: null,
    status: { state: 'running', cancelling: false },
  };
  const copy = (id: string, about: object) => ({
    ...running,
    id,
    kind: 'duplicateFolder',
    about: { prefix: `/${id}/`, target: '/b/', ...about },
  });
  const done = (result: object) => ({
    state: 'done',
    endedAt: at,
    result: { copied: 3, count: 1, ...result },
  });
  const jobs = [
    { ...running, id: 'removal', kind: 'removePrefix', about: { prefix: '/a/' } },
    { ...copy('killed', {}), step: { code: 'reading', data: { revision: '7' }, at } },
    { ...copy('different', {}), status: done({ different: '/b/1' }) },
    { ...copy('permitted', { only: 'permitted' }), status: done({}) },
  ];
  await writeFile(join(folder, 'jobs.json'), JSON.stringify({ version: 1, jobs }));
  const opened = open().state.value.jobs;
  expect(opened.map(({ id }) => id)).toEqual(jobs.map(({ id }) => id));
  expect(incompleteCopies(opened)).toMatchObject([
    { about: { from: '/killed/', to: '/b/' }, status: { state: 'failed' } },
    { status: { result: { written: 3, first: '/b/1' } } },
    { about: { only: 'permitted' } },
  ]);
});
