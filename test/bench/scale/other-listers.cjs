// Lists all keys of the etcd at HOST:PORT in the way that its parent names, and answers with what that cost.
// It is a process of its own because the engine limits the size of every gRPC answer in its process.
const { monitorEventLoopDelay } = require('node:perf_hooks');
const { promisify } = require('node:util');
const grpc = require('@grpc/grpc-js');
const { loadSync } = require('@grpc/proto-loader');

const { Range } = loadSync('kv.proto', { includeDirs: ['resources/proto'], longs: String })[
  'etcdserverpb.KV'
];
const client = new grpc.Client(
  process.argv[2],
  grpc.credentials.createInsecure(),
  JSON.parse(process.argv[3]),
);
const range = promisify(client.makeUnaryRequest.bind(client, Range.path, Range.requestSerialize));
const all = { key: Buffer.of(0), rangeEnd: Buffer.of(0), keysOnly: true };

/** The peers' way takes a time that grows with the square of the keys, so it is stopped. Milliseconds. */
const PATIENCE_MS = 60_000;

const ways = {
  /** One answer, which is not decoded. */
  async bare() {
    await range((bytes) => bytes, all);
    return [];
  },
  /** Pages of 10,000 keys, decoded by proto-loader and kept as strings. No tree is made of them. */
  async peers() {
    const [keys, end] = [[], performance.now() + PATIENCE_MS];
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

process.on('message', async (way) => {
  const [before, lag] = [heap(), monitorEventLoopDelay({ resolution: 1 })];
  lag.enable();
  const start = performance.now();
  const keys = await ways[way]();
  const ms = performance.now() - start;
  lag.disable();
  process.send({
    ms,
    p99: lag.percentile(99) / 1e6,
    max: lag.max / 1e6,
    bytes: heap() - before,
    keys: keys.length,
  });
});
