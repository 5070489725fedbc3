import { expect, it } from 'vitest';
import { readDrill } from './read-drill';

it.each(['- ', '? ', '['])('a drill that nests "%s" thousands of times is not parsed', async (level) => {
  expect((await readDrill(level.repeat(3000))).problems).toMatchObject([{ kind: 'too-complex' }]);
});

it('a drill cannot make its nodes keep their whole Raft log', async () => {
  const yaml = 'title: T\nabout: A\ncluster: { snapshotCount: 100000000 }\nsteps: [{ title: T, say: S }]';
  expect((await readDrill(yaml)).problems).toMatchObject([{ kind: 'value', field: 'snapshotCount' }]);
});
