// Does to the etcd at HOST:PORT what its parent names, and answers with what that cost. It is a process of its own, so
// that its writes do not delay the engine's event loop, and because the engine limits every gRPC answer in its process.
const { setTimeout: pause } = require('node:timers/promises');
const { monitorEventLoopDelay } = require('node:perf_hooks');
const { promisify } = require('node:util');
const grpc = require('@grpc/grpc-js');
const { loadSync } = require('@grpc/proto-loader');

const { Range, Txn } = loadSync('kv.proto', { includeDirs: ['resources/proto'], longs: String })[
  'etcdserverpb.KV'
];
const client = new grpc.Client(
  process.argv[2],
  grpc.credentials.createInsecure(),
  JSON.parse(process.argv[3]),
);
const range = promisify(client.makeUnaryRequest.bind(client, Range.path, Range.requestSerialize));
const txn = promisify(client.makeUnaryRequest.bind(client, Txn.path, Txn.requestSerialize, (bytes) => bytes));
const all = { key: Buffer.of(0), rangeEnd: Buffer.of(0), keysOnly: true };

/** The peers' way takes a time that grows with the square of the keys, so it is stopped. Milliseconds. */
const MAX_WAIT_MS = 60_000;

/** Operations of a transaction, and transactions that are under way at once. */
const [BATCH, WRITERS] = [500, 4];

/** Sends `count` operations at `rate` a second. */
async function write(count, rate, operation) {
  const start = performance.now();
  let next = 0;
  const writer = async () => {
    while (next < count) {
      const from = next;
      next += BATCH;
      await pause(Math.max(0, start + (next / rate) * 1000 - performance.now()));
      await txn({ success: Array.from({ length: BATCH }, (_, at) => operation(from + at)) });
    }
  };
  await Promise.all(Array.from({ length: WRITERS }, writer));
  return [];
}

const ways = {
  /** Creates keys beside those of `benchKey`, all over the keyspace, and deletes them. A new value would cost a tree nothing. */
  churn: ({ count, rate, among }) =>
    write(count, rate, (change) => {
      const n = ((change % (count / 2)) * 104_729) % among;
      const key = Buffer.from(
        `/registry/services/${String(n % 1000).padStart(4, '0')}/instances/${String(n).padStart(10, '0')}+`,
      );
      return change < count / 2 ? { requestPut: { key } } : { requestDeleteRange: { key } };
    }),
  /** Fills a folder with the numbers from 0 on. */
  wide: ({ folder, count }) =>
    write(count, Infinity, (n) => ({ requestPut: { key: Buffer.from(folder + n) } })),
  /** Creates keys of 38 bytes with values of 100 in byte order, as an import does: 128 in a transaction, each with a guard. */
  async guarded({ prefix, count, changedEvery }) {
    let next = 0;
    const pairOf = (n) => {
      const digits = String(n).padStart(9, '0');
      const port = n % changedEvery === 0 ? 9090 : 8080;
      return {
        key: Buffer.from(`${prefix}services/${digits.slice(0, 6)}/instances/${digits}`),
        value: Buffer.from(
          `{"host":"node-${digits}.eu-west.example.org","port":${port},"weight":100,"zone":"eu-west-1a","up":true}`,
        ),
      };
    };
    const writer = async () => {
      while (next < count) {
        const pairs = Array.from({ length: Math.min(128, count - next) }, () => pairOf(next++));
        await txn({
          compare: pairs.map(({ key }) => ({ key, target: 'MOD', modRevision: 0 })),
          success: pairs.map((requestPut) => ({ requestPut })),
        });
      }
    };
    await Promise.all(Array.from({ length: WRITERS }, writer));
    return [];
  },
  /** All keys and values of a prefix that ends in a slash, in one answer that is not decoded. */
  async values({ prefix }) {
    await range((bytes) => bytes, {
      key: Buffer.from(prefix),
      rangeEnd: Buffer.from(`${prefix.slice(0, -1)}0`),
    });
    return [];
  },
  /** One answer, which is not decoded. */
  async bare() {
    await range((bytes) => bytes, all);
    return [];
  },
  /** The first key, for which etcd counts all. */
  async first() {
    await range((bytes) => bytes, { ...all, limit: 1 });
    return [];
  },
  /** Pages of 10,000 keys, decoded by proto-loader and kept as strings. No tree is made of them. */
  async peers() {
    const [keys, end] = [[], performance.now() + MAX_WAIT_MS];
    for (let key = all.key; performance.now() < end;) {
      const { kvs, more } = await range(Range.responseDeserialize, { ...all, key, limit: 10_000 });
      for (const kv of kvs) keys.push(kv.key.toString());
      if (!more) break;
      key = Buffer.concat([kvs.at(-1).key, Buffer.of(0)]);
    }
    return keys;
  },
};

function heap() {
  globalThis.gc();
  return process.memoryUsage().heapUsed;
}

process.on('message', async ({ way, options }) => {
  const [before, lag] = [heap(), monitorEventLoopDelay({ resolution: 1 })];
  lag.enable();
  const start = performance.now();
  const keys = await ways[way](options);
  const ms = performance.now() - start;
  lag.disable();
  process.send({
    ms,
    endedAt: performance.timeOrigin + start + ms,
    p99: lag.percentile(99) / 1e6,
    max: lag.max / 1e6,
    bytes: heap() - before,
    keys: keys.length,
  });
});
