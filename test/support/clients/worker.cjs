// Works with npm's etcd3: keeps a lease and a watch, and writes and reads. Enter makes it rest, or go on.
const { setTimeout: delay } = require('node:timers/promises');
const { Etcd3 } = require('etcd3');

const etcd = new Etcd3({
  hosts: process.argv.slice(2),
  defaultCallOptions: ({ isStream }) => (isStream ? {} : { deadline: Date.now() + 2000 }),
});

let toggles = 0;
process.stdin.on('data', (typed) => (toggles += typed.length));

function keepLease() {
  const lease = etcd.lease(20).on('lost', () => setTimeout(keepLease, 100));
  lease.grant().catch(() => undefined);
}

async function main() {
  keepLease();
  const watcher = await etcd.watch().prefix('/node/').create();
  watcher.on('put', ({ value }) => console.log(`saw ${value}`)).on('error', console.log);
  for (let round = 0; ; round++) {
    if (toggles % 2 === 1) console.log(`rests ${toggles}`);
    while (toggles % 2 === 1) await delay(20);
    try {
      await etcd.put(`/node/${round}`).value(round);
      await etcd
        .if(`/node/${round}`, 'Version', '>', 0)
        .then(etcd.get(`/node/${round}`))
        .commit();
      await etcd.delete().key(`/node/${round}`);
    } catch (error) {
      console.log(`failed: ${error.message}`);
    }
    await delay(50);
  }
}

void main();
