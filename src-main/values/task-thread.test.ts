import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { LazyThread } from '../base/programs/lazy-thread';
import { launcherWith } from './launcher.fixture';
import { TaskThread } from './task-thread';

const NEVER = 3_600_000;

/** A thread that runs the text of each task as a script, and answers with its result. */
async function threadWith(limits: { task: number; abandoned: number; idle: number }) {
  const launcher = await launcherWith(
    `const { parentPort } = require('node:worker_threads');
     parentPort.on('message', ([, { text }]) => parentPort.postMessage(eval(text)));`,
  );
  const thread = new TaskThread(launcher, limits);
  onTestFinished(() => thread.dispose());
  return (text: string, signal?: AbortSignal) => thread.run('check', { language: 'yaml', text }, signal);
}

it('stops a task that does not end, and runs the next', async () => {
  const limits = { task: 100, abandoned: NEVER, idle: NEVER };
  const run = await threadWith(limits);
  await expect(run('for (;;);')).rejects.toMatchObject({ code: 'VALUE_TOO_COMPLEX' });
  limits.task = NEVER;
  expect(await run('1 + 1')).toBe(2);
});

it('does not count the start of its process against a short limit', async () => {
  const launcher = await launcherWith(
    `const { parentPort } = require('node:worker_threads');
     parentPort.on('message', (task) => parentPort.postMessage(task));`,
  );
  const thread = new LazyThread(launcher, 'values');
  onTestFinished(() => thread.dispose());
  expect(await thread.run('first', undefined, 1)).toBe('first');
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
  const [first, second] = await Promise.all([run('process.pid'), run('process.pid')]);
  expect(second).toBe(first);
  await expect.poll(() => run('process.pid')).not.toBe(first);
});

it('outlives a task that ends its whole process, as V8 does near the limit of memory', async () => {
  const run = await threadWith({ task: NEVER, abandoned: NEVER, idle: NEVER });
  expect(await run('process.pid')).not.toBe(process.pid);
  await expect(run("process.kill(process.pid, 'SIGKILL'); for (;;);")).rejects.toMatchObject({
    code: 'VALUE_TOO_COMPLEX',
  });
  expect(await run('4')).toBe(4);
});

it('starts again when its process was killed between two tasks', async () => {
  const run = await threadWith({ task: NEVER, abandoned: NEVER, idle: NEVER });
  const pid = Number(await run('process.pid'));
  expect(pid).not.toBe(process.pid);
  process.kill(pid, 'SIGKILL');
  expect(await run('5')).toBe(5);
});

it('does not blame a task for a process that was frozen before it', async () => {
  const limits = { task: NEVER, abandoned: NEVER, idle: NEVER };
  const run = await threadWith(limits);
  const pid = Number(await run('process.pid'));
  expect(pid).not.toBe(process.pid);
  process.kill(pid, 'SIGSTOP');
  limits.task = 3000;
  expect(await run('6')).toBe(6);
});
