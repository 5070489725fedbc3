// A bare gRPC client for the bench `relay`. It runs each load that its parent names, and answers with the milliseconds.
const { once } = require('node:events');
const { connect } = require('node:http2');

const session = connect(`http://127.0.0.1:${process.argv[2]}`, { settings: { initialWindowSize: 2 ** 24 } });
session.on('connect', () => session.setLocalWindowSize(2 ** 24));

const varint = (number) => (number < 128 ? [number] : [(number & 127) | 128, ...varint(number >> 7)]);
const field = (no, bytes) => Buffer.concat([Buffer.from([no * 8 + 2, ...varint(bytes.length)]), bytes]);
const key = (name) => field(1, Buffer.from(name));
const SERIALIZABLE = Buffer.from([7 * 8, 1]);

function framed(...fields) {
  const bytes = Buffer.concat([Buffer.alloc(5), ...fields]);
  bytes.writeUInt32BE(bytes.length - 5, 1);
  return bytes;
}

let calls = 0;
/** As with etcd's own client, the deadline makes the headers of each call different. */
function open(path) {
  return session.request({
    ':method': 'POST',
    ':path': `/etcdserverpb.${path}`,
    'content-type': 'application/grpc',
    'user-agent': 'bench',
    'grpc-timeout': `${9_999_999 - ++calls}m`,
    te: 'trailers',
  });
}

async function call(path, request) {
  const [trailers] = await once(open(path).end(request).resume(), 'trailers');
  if (trailers['grpc-status'] !== '0') throw new Error(trailers['grpc-message']);
}

async function repeat(count, together, work) {
  let left = count;
  const worker = async () => {
    while (left-- > 0) await work();
  };
  await Promise.all(Array.from({ length: together }, worker));
}

/** Opens watches of one key on one stream. `until` waits for so many more answers. */
function watches(name, count) {
  const stream = open('Watch/Watch');
  let [unread, missing, done] = [Buffer.alloc(0), 0, () => undefined];
  stream.on('data', (bytes) => {
    unread = Buffer.concat([unread, bytes]);
    for (; unread.length >= 5 && unread.length >= 5 + unread.readUInt32BE(1); missing--)
      unread = unread.subarray(5 + unread.readUInt32BE(1));
    if (missing === 0) done();
  });
  for (let at = 0; at < count; at++) stream.write(framed(field(1, key(name))));
  const until = (answers) => new Promise((resolve) => ([missing, done] = [answers, resolve]));
  return { until, close: () => stream.close(8) };
}

const put = (name, bytes) => call('KV/Put', framed(key(name), field(2, Buffer.alloc(bytes))));
const get = (name) => call('KV/Range', framed(key(name), SERIALIZABLE));
const WATCHES = 100;

const loads = {
  // The watch makes the relay look for this process.
  prepare: () => Promise.all([put('small', 100), put('large', 2 ** 20), watches('none', 1).until(1)]),
  latency: (count) => repeat(count, 1, () => get('small')),
  throughput: (count) => repeat(count, 64, () => get('small')),
  large: (count) => repeat(count, 1, () => get('large')),
  async events(count) {
    const { until, close } = watches('watched', WATCHES);
    await until(WATCHES);
    await repeat(count / WATCHES, 1, () => Promise.all([until(WATCHES), put('watched', 100)]));
    close();
  },
};

process.on('disconnect', () => process.exit());
process.on('message', async ({ load, count }) => {
  const before = performance.now();
  await loads[load](count);
  process.send(performance.now() - before);
});
