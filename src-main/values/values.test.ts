import { gzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { launcher, launcherWith } from './launcher.fixture';
import { Values } from './values';

const connection = { kind: 'local', cluster: 'test' } as const;
const pairOf = (value: Buffer) => ({ key: Buffer.from('key'), value });

/** Values whose thread answers with the name of its task, and ends at a value that starts with 0xff. */
async function openValues(): Promise<Values> {
  const own = await launcherWith(
    `const { parentPort } = require('node:worker_threads');
     parentPort.on('message', ([name, input]) =>
       parentPort.postMessage((input.subjects ?? input).map(({ value }) => (value[0] === 0xff ? process.exit() : name))));`,
  );
  const values = new Values({ launcher: own, messageOf: () => null });
  onTestFinished(() => values.dispose());
  return values;
}

it('a value that ends its thread fails no other value of a list', async () => {
  const values = await openValues();
  const pairs = [0, 0xff, 1].map((byte) => pairOf(Buffer.of(byte, 0)));
  const inHex = { steps: [], fact: null, line: 'ff 00' };
  expect(await values.previews(connection, pairs)).toEqual(['previews', inHex, 'previews']);
  expect(await values.contents(connection, pairs)).toEqual(['contents', null, 'contents']);
  expect(await values.fields(connection, pairs, ['.a'])).toEqual(['fields', [null], 'fields']);
});

it('the fields of a large value are read in the thread', async () => {
  const values = await openValues();
  const pairs = [0, 20_000].map((length) => pairOf(Buffer.from('{"a":1}'.padEnd(length))));
  expect(await values.fields(connection, pairs, ['.a'])).toEqual([['1'], 'fields']);
});

it('the tickets of the latest texts work once', async () => {
  const values = new Values({ launcher, messageOf: () => null });
  onTestFinished(() => values.dispose());
  const text = pairOf(Buffer.from(Buffer.from('{"a": "some JSON"}').toString('base64')));
  const sent = await Promise.all(Array.from({ length: 17 }, () => values.ahead(connection, text)));
  const [oldest = '', kept = ''] = sent.map(({ ticket }) => ticket);
  expect(await values.decodeSent(oldest)).toBeNull();
  expect(await values.decodeSent(kept)).toMatchObject({ steps: ['base64'] });
  expect(await values.decodeSent(kept)).toBeNull();
});

it('a large value comes as its start, and then whole for its ticket', async () => {
  const values = new Values({ launcher, messageOf: () => null });
  onTestFinished(() => values.dispose());
  const text = Buffer.from(`${'a: b\n'.repeat(20_000)}password: hunter2`);
  const deferred = async (value: Buffer) => {
    const first = await values.startFirst(connection, pairOf(value));
    if (!('deferred' in first)) throw new Error('It came whole.');
    expect(first.current.value).toHaveLength(0);
    expect(text.subarray(0, 4096).equals(first.deferred.start.content)).toBe(true);
    return first.deferred.ticket;
  };
  const [plain, packed] = [await deferred(text), await deferred(gzipSync(text))];
  const other = await values.startFirst(connection, pairOf(gzipSync('small')));
  expect(other).toMatchObject({ decoded: { content: new TextEncoder().encode('small') } });
  const { decoded } = (await values.whole(packed)) ?? {};
  const { value, masked } = (await values.whole(plain)) ?? {};
  expect([value, decoded?.content].map((each) => each && text.equals(each))).toEqual([true, true]);
  expect([masked, decoded?.masked].map((each) => each?.includes('hunter2'))).toEqual([false, false]);
  expect(await values.whole(plain)).toBeNull();
});

it('values that inflate are decoded a few at a time, and other lists get their turn', async () => {
  const values = new Values({ launcher, messageOf: () => null });
  onTestFinished(() => values.dispose());
  const [plain, bomb] = [pairOf(Buffer.from('a b')), pairOf(gzipSync(Buffer.alloc(9e6, 'x ')))];
  const pairs = [plain, bomb, bomb, plain, bomb, bomb];
  const contents = await values.contents(connection, pairs);
  expect(contents.slice(0, 4).map((content) => content?.length)).toEqual([3, 9e6, 9e6, 3]);
  // A turn that ends after the first value lets the next one take two.
  expect(contents.length).toBeLessThan(pairs.length);

  const long = values.previews(connection, [bomb, bomb, bomb]);
  const short = values.previews(connection, [pairOf(gzipSync('x'))]);
  expect(await Promise.race([long, short])).toHaveLength(1);
  expect(await long).toHaveLength(3);
});

it('a list does not hand a huge value to the thread', async () => {
  const values = await openValues();
  const pairs = [2, 17 * 2 ** 20, 2].map((length) => pairOf(Buffer.alloc(length)));
  expect(await values.previews(connection, pairs)).toMatchObject(['previews', { steps: [] }, 'previews']);
  expect(await values.fields(connection, pairs, ['.a'])).toEqual(['fields', [null], 'fields']);
});
