// Small programs on npm's etcd3: for each finding, one that earns it and correct ones that do not.
// Usage: node programs.mjs NAME ENDPOINT…   Each begins on the first endpoint, and prints what it does.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Etcd3 } from 'etcd3';
import { ConnectionPool } from 'etcd3/lib/connection-pool.js';

const [name, ...endpoints] = process.argv.slice(2);
const [first, second] = endpoints.map((hosts) => new Etcd3({ hosts }));
const all = new Etcd3({ hosts: endpoints.toReversed() });
const range = { key: Buffer.from('/app/'), range_end: Buffer.from('/app0') };
const TTL = 8;

const say = (word) => process.stdout.write(`${word}\n`);
/** Stands for a back-off, during which the test writes keys. */
const untilTold = () => once(process.stdin, 'data');

async function every(ms, work) {
  for (;;) await Promise.all([work().catch(() => undefined), sleep(ms)]);
}

/** Watches until the stream fails, and returns the last revision that it got. */
async function watch(client, start_revision = 0, onOpen = () => undefined) {
  const stream = await client.watchClient.watch();
  let revision = 0;
  stream.write({ create_request: { ...range, start_revision } });
  stream.on('data', ({ created, header }) => {
    revision = Number(header.revision);
    if (created) void Promise.resolve(onOpen()).then(() => say('ready'));
  });
  await once(stream, 'error');
  say('lost');
  return revision;
}

/** Renews a lease until the stream fails. */
async function renew(client, ID) {
  const stream = await client.leaseClient.leaseKeepAlive();
  const timer = setInterval(() => stream.write({ ID }), 500);
  stream.once('data', () => say('ready'));
  await once(stream, 'error');
  clearInterval(timer);
  say('lost');
}

/** etcd3 picks a host at random. With its option for tests, it takes the last of its list. */
async function onFirstEndpoint(open) {
  ConnectionPool.deterministicOrder = true;
  await open();
  ConnectionPool.deterministicOrder = false;
  say('ready');
}

const grant = async () => (await first.leaseClient.leaseGrant({ TTL })).ID;

async function resumeWith(resume) {
  const revision = await watch(first);
  await untilTold();
  await resume(revision);
}

const programs = {
  'one-endpoint': () => every(1000, () => first.put('/beat').value('1').exec()),
  'all-endpoints': () => every(200, () => all.put('/beat').value('1').exec()),

  'watches-once': () => watch(first),
  'library-watch': () => onFirstEndpoint(() => all.watch().prefix('/app/').create()),
  'cancels-its-watch': async () => {
    await (await first.watch().prefix('/app/').create()).cancel();
    say('ready');
  },
  'cancels-its-stream': async () => {
    const stream = await first.watchClient.watch();
    stream.write({ create_request: range });
    await once(stream, 'data');
    stream.on('error', () => undefined).cancel();
    say('ready');
  },
  'closes-its-client': async () => {
    await first.watch().prefix('/app/').create();
    first.close();
    say('ready');
  },
  'exits-with-its-watch': () => watch(first).then(() => process.exit(0)),

  'resumes-from-now': () => resumeWith(() => watch(second)),
  'resumes-from-revision': () => resumeWith((revision) => watch(second, revision + 1)),
  'reads-then-watches': () =>
    resumeWith(async () => watch(second, Number((await second.kv.range(range)).header.revision) + 1)),
  'watches-then-reads': () => resumeWith(() => watch(second, 0, () => second.kv.range(range))),
  'reads-in-a-transaction': () =>
    resumeWith(() =>
      watch(second, 0, () =>
        second.kv.txn({
          success: [{ request_range: { key: Buffer.from('/other') } }, { request_range: range }],
        }),
      ),
    ),

  'renews-on-one-stream': async () => renew(first, await grant()),
  'library-lease': () => onFirstEndpoint(() => once(all.lease(TTL), 'keepaliveSucceeded')),
  'renews-elsewhere': async () => {
    const id = await grant();
    await renew(first, id);
    await renew(second, id);
  },
  'revokes-elsewhere': async () => {
    const id = await grant();
    await renew(first, id);
    await untilTold();
    await second.leaseClient.leaseRevoke({ ID: id });
  },

  polls: () => every(50, () => all.get('/app/mode').string()),
  'polls-and-watches': async () => {
    await all.watch().key('/app/mode').create();
    await every(50, () => all.get('/app/mode').string());
  },
  counts: () =>
    every(50, async () =>
      all
        .put('/count')
        .value((await all.get('/count').number()) + 1)
        .exec(),
    ),
  pages: async () => {
    let page = 0;
    await every(50, () => all.kv.range({ ...range, key: Buffer.from(`/app/${page++}`), limit: 10 }));
  },
};

// The test's pipe keeps the program running, and its end ends the program.
process.stdin.on('end', () => process.exit(0)).resume();
await programs[name]();
