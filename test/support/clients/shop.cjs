// A service for the pictures of the Clients view. It registers with a lease, watches its settings, and polls a flag.
const { Etcd3 } = require('etcd3');

const etcd = new Etcd3({ hosts: process.argv.slice(2) });
const ignore = () => undefined;

async function main() {
  await etcd.lease(30).on('lost', ignore).put('/services/shop/1').value('10.0.0.7:8080');
  (await etcd.watch().prefix('/config/shop/').create()).on('error', ignore);
  setInterval(() => etcd.get('/flags/checkout').catch(ignore), 50);
  setInterval(
    () =>
      etcd
        .put(`/orders/${Date.now() % 10_000}`)
        .value('new')
        .catch(ignore),
    300,
  );
}

void main();
