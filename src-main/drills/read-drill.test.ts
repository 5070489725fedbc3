import { expect, it } from 'vitest';
import { readDrill } from './read-drill';

it.each(['- ', '? ', '['])('a drill that nests "%s" thousands of times is not parsed', async (level) => {
  expect((await readDrill(level.repeat(3000))).problems).toMatchObject([{ kind: 'too-complex' }]);
});

it('a drill cannot make its nodes keep their whole Raft log', async () => {
  const yaml = 'title: T\nabout: A\ncluster: { snapshotCount: 100000000 }\nsteps: [{ title: T, say: S }]';
  expect((await readDrill(yaml)).problems).toMatchObject([{ kind: 'max', field: 'snapshotCount' }]);
});

it('a drill cannot fill the memory with large values', async () => {
  const yaml = 'title: T\nabout: A\nworkload: { valueBytes: 16384 }\nsteps: [{ title: T, say: S }]';
  expect((await readDrill(yaml)).problems).toMatchObject([{ kind: 'max', field: 'valueBytes' }]);
});

it('a drill has 2,000 actions at most, counting its repeats', async () => {
  const step = '\n  - { title: T, say: S, repeat: 100, do: [{ heal: all }] }';
  const problems = async (steps: number) =>
    (await readDrill(`title: T\nabout: A\nsteps:${step.repeat(steps)}`)).problems;
  expect(await problems(20)).toEqual([]);
  expect(await problems(21)).toMatchObject([{ kind: 'too-many-actions' }]);
});
