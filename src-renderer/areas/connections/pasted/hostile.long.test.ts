import { expect, it } from 'vitest';
import { readPasted } from './pasted';
import { END, Scope, shellWords } from './shell-words';

const COMMAND = 'etcdctl --endpoints=a:2379 get foo';
const compose = (ports: string) => `services:\n  etcd:\n    command: ${COMMAND}\n    ports:\n${ports}`;
const addresses = (count: number) => Array.from({ length: count }, (_, at) => `0.0.0.0:${at}`).join();
const unset = (from: number) => Array.from({ length: 1500 }, (_, at) => `$x${from}_${at}`).join('');
const unsetItems = Array.from({ length: 200 }, (_, at) => `- ${unset(at)}\n`).join('');

// These texts are far longer than a paste may be. One pass takes about a second, and work that grows with the square of their
// length cannot end within a test's time limit.
it.each([
  ['a range of endless ports', compose(`      - 1-${10 ** 15}:1-${10 ** 15}\n`)],
  ['ranges of all ports', `${'docker run -p 1-65535:1-65535 x\n'.repeat(50_000)}${COMMAND}`],
  ['a long variable in each word', `A=${'a'.repeat(190_000)}\n${'$A '.repeat(500_000)}\n${COMMAND}`],
  ['a long variable in each item', `A: ${'a:1,'.repeat(49_000)}\nendpoints: [${'$A,'.repeat(50_000)}]`],
  ['many variables without a value', `endpoints:\n${unsetItems}`],
  ['many of those before an @', `endpoints:\n${unsetItems}- a@b\n`],
  ['many containers and endpoints', `${'docker\n'.repeat(250_000)}etcdctl --endpoints=${addresses(50_000)}`],
  ['blanks before a carriage return', `endpoints: a:1\nb:${' '.repeat(2_000_000)}x\ry`],
  ['comments before a line separator', `endpoints: a:1\nb${' #'.repeat(1_000_000)}\u2028y`],
  ['a long name above many items', `endpoints: a:1\n${'b'.repeat(2_000_000)}: [${'1,'.repeat(400_000)}]`],
])('a text with %s does not hold up the window', (_, text) => {
  expect(readPasted(text, Infinity)).not.toBeNull();
});

it.each([
  ['a list', `[${'1,'.repeat(500_000)}]`],
  ['empty lines', `# x${'\n'.repeat(1_000_000)}`],
  ['variables without an end', '${A:-'.repeat(400_000)],
])('a text of nothing but %s does not hold up the window', (_, text) => {
  expect(readPasted(text, Infinity)).toBeNull();
});

it.each([
  ['whose output goes into a variable', `VALUE=$(${COMMAND})`],
  ['after one in a text', `echo "it is $(etcdctl get foo)"\n${COMMAND}`],
  ['after a variable that names itself', `A: "$A; $A; etcdctl version"\nrun: "$A; ${COMMAND}"`],
])('a command %s is read', (_, text) => {
  expect(readPasted(text)?.connection.endpoints).toEqual(['http://a:2379']);
});

it('a file is read up to its 10,000th scalar', () => {
  const after = (count: number) => readPasted(`a: [${'1,'.repeat(count)}]\nendpoints: a:2379`);
  expect(after(9_999)?.connection.endpoints).toEqual(['http://a:2379']);
  expect(after(10_000)).toBeNull();
});

it('a text of more than 10,000 lines is not read', () => {
  const after = (count: number) => readPasted('x\n'.repeat(count) + COMMAND);
  expect(after(9_999)?.connection.endpoints).toEqual(['http://a:2379']);
  expect(after(10_000)).toBeNull();
});

it('an empty variable does not multiply what is missing in it', () => {
  const scope = new Scope([['A', { text: '', missing: Array<string>(10_000).fill('$B') }]]);
  const missing = [...shellWords('$A$A$A '.repeat(50), scope)].flatMap((word) =>
    word === END ? [] : word.missing,
  );
  expect(missing.length).toBeLessThan(200_000);
});

it.each([
  ['etcdctl --user root:pa$word get x', ['$…']],
  ['etcdctl --user root --password pa$word get x', ['$…']],
  ['etcdctl --endpoints http://root:pa$word@$HOST:2379 get x', ['$…', '$HOST']],
  ['etcdctl --user $NAME:$PASSWORD get x', ['$NAME', '$PASSWORD']],
])('a variable is not named when it may be the rest of a password: %s', (text, names) => {
  expect(readPasted(text)?.notes).toMatchObject([{ names }]);
});
