import { expect, it } from 'vitest';
import { readPasted } from './pasted';
import { END, Scope, shellWords } from './shell-words';

const COMMAND = 'etcdctl --endpoints=a:2379 get foo';
const compose = (ports: string) => `services:\n  etcd:\n    command: ${COMMAND}\n    ports:\n${ports}`;
const addresses = (count: number) => Array.from({ length: count }, (_, at) => `0.0.0.0:${at}`).join();

it.each([
  ['a range of ten million ports', compose('      - 1-10000000:1-10000000\n')],
  ['ranges of all ports', `${'docker run -p 1-65535:1-65535 x\n'.repeat(500)}${COMMAND}`],
  ['a long variable in each word', `A=${'a'.repeat(19_000)}\n${'$A '.repeat(50_000)}\n${COMMAND}`],
  ['a long variable in each item', `A: ${'a:1,'.repeat(4900)}\nendpoints: [${'$A,'.repeat(500)}]`],
  ['many containers and endpoints', `${'docker\n'.repeat(25_000)}etcdctl --endpoints=${addresses(1500)}`],
  ['blanks before a carriage return', `endpoints: a:1\nb:${' '.repeat(100_000)}x\ry`],
  ['comments before a line separator', `endpoints: a:1\nb${' #'.repeat(90_000)}\u2028y`],
  ['a long name above many items', `endpoints: a:1\n${'b'.repeat(100_000)}: [${'1,'.repeat(40_000)}]`],
])('a text with %s does not hold up the window', (_, text) => {
  const begin = performance.now();
  expect(readPasted(text)).not.toBeNull();
  expect(performance.now() - begin).toBeLessThan(2000);
});

it.each([
  ['whose output goes into a variable', `VALUE=$(${COMMAND})`],
  ['after one in a text', `echo "it is $(etcdctl get foo)"\n${COMMAND}`],
  ['after a variable that names itself', `A: "$A; $A; etcdctl version"\nrun: "$A; ${COMMAND}"`],
])('a command %s is read', (_, text) => {
  expect(readPasted(text)?.connection.endpoints).toEqual(['http://a:2379']);
});

it('an empty variable does not multiply what is missing in it', () => {
  const scope = new Scope([['A', { text: '', missing: Array<string>(10_000).fill('$B') }]]);
  const missing = [...shellWords('$A$A$A '.repeat(50), scope)].flatMap((word) =>
    word === END ? [] : word.missing,
  );
  expect(missing.length).toBeLessThan(200_000);
});
