import { expect, it } from 'vitest';
import { readDrill } from './read-drill';

it.each(['- ', '? ', '['])('a drill that nests "%s" thousands of times is not parsed', async (level) => {
  expect((await readDrill(level.repeat(3000))).problems).toMatchObject([{ kind: 'too-complex' }]);
});
