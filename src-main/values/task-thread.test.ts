import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { TaskThread } from './task-thread';

const NEVER = 3_600_000;

/** A thread that runs the text of each task as a script, and answers with its result. */
async function threadWith(limits: { task: number; abandoned: number; idle: number }) {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-thread-'));
  const file = join(folder, 'thread.cjs');
  await writeFile(
    file,
    `const { parentPort, threadId } = require('node:worker_threads');
     parentPort.on('message', ([, { text }]) => parentPort.postMessage(eval(text)));`,
  );
  const thread = new TaskThread(file, limits);
  onTestFinished(() => thread.dispose().then(() => rm(folder, { recursive: true })));
  return (text: string, signal?: AbortSignal) => thread.run('check', { language: 'yaml', text }, signal);
}

it('stops a task that does not end, and runs the next', async () => {
  const limits = { task: 100, abandoned: NEVER, idle: NEVER };
  const run = await threadWith(limits);
  await expect(run('for (;;);')).rejects.toMatchObject({ code: 'VALUE_TOO_COMPLEX' });
  limits.task = NEVER;
  expect(await run('1 + 1')).toBe(2);
});

it('stops a task that nobody waits for', async () => {
  const run = await threadWith({ task: NEVER, abandoned: 0, idle: NEVER });
  const abort = new AbortController();
  const [endless, next] = [run('for (;;);', abort.signal), run('2')];
  await setImmediate();
  abort.abort();
  await expect(endless).rejects.toMatchObject({ name: 'AbortError' });
  expect(await next).toBe(2);
});

it('reports a bug as it is, and goes on', async () => {
  const run = await threadWith({ task: NEVER, abandoned: NEVER, idle: NEVER });
  await expect(run('missing()')).rejects.toThrow('missing is not defined');
  expect(await run('3')).toBe(3);
});

it('keeps its thread while there is work, and ends it afterwards', async () => {
  const run = await threadWith({ task: NEVER, abandoned: NEVER, idle: 0 });
  const [first, second] = await Promise.all([run('threadId'), run('threadId')]);
  expect(second).toBe(first);
  await expect.poll(() => run('threadId')).not.toBe(first);
});
