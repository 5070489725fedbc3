import { type Entry, json, LEASES, WRITTEN_AT } from './entries';

const times = { create_time: WRITTEN_AT, update_time: WRITTEN_AT + 3600 };
const pem = (label: string) =>
  `-----BEGIN ${label}-----\n${btoa(`A sample, and no real ${label}.`)}\n-----END ${label}-----\n`;

/** Its folders are keys themselves. */
const apisix: readonly Entry[] = [
  ...['routes', 'ssls', 'upstreams'].map((folder): Entry => [`/apisix/${folder}/`, 'init_dir']),
  ['/apisix/plugins', json([{ name: 'limit-count' }, { name: 'prometheus' }])],
  ['/apisix/routes/1', json({ id: '1', uri: '/cart/*', upstream_id: '1', ...times })],
  ['/apisix/routes/2', json({ id: '2', uri: '/users/*', upstream_id: '1', ...times })],
  ['/apisix/ssls/1', json({ id: '1', key: pem('PRIVATE KEY'), cert: pem('CERTIFICATE'), ...times })],
  ['/apisix/upstreams/1', json({ id: '1', type: 'roundrobin', nodes: { '10.0.0.7:80': 1 }, ...times })],
];

/** Names are reversed, and keys that end with the delimiter are nested. */
const coreDns: readonly Entry[] = [
  ['/skydns/arpa/in-addr/10/0/0/127', json({ host: 'www.example.com.' })],
  ...['demo/test/', 'demo/test/a/', 'demo/test/a/b/', 'example/www/x1', 'example/www/x2'].map(
    (name, at): Entry => [`/skydns/com/${name}`, json({ host: `10.0.0.${at + 1}`, port: 80, ttl: 60 })],
  ),
];

/** Long chains of folders with one child. */
const calico: readonly Entry[] = [
  ['/calico/ipam/v2/host/worker-1/ipv4/block/10.1.46.192-26', json({ state: 'confirmed' })],
  [
    '/calico/resources/v3/projectcalico.org/workloadendpoints/default/worker--1-k8s-web--0-eth0',
    json({ kind: 'WorkloadEndpoint', apiVersion: 'projectcalico.org/v3', spec: { node: 'worker-1' } }),
  ],
];

const labels = 'k8s:io.kubernetes.pod.namespace=default;k8s:app/tier=x;';
/** The delimiter is inside of labels, too, and nearly all keys are leased. */
const cilium: readonly Entry[] = [
  ['cilium/state/identities/v1/id/4711', labels],
  [`cilium/state/identities/v1/value/${labels}/172.0.124.60`, '4711', LEASES.cilium],
  ['cilium/state/ip/v1/default/f00d::a0f:0:0:1', json({ IP: 'f00d::a0f:0:0:1', ID: 4711 }), LEASES.cilium],
  ['cilium/state/nodes/v1/default/worker-1', json({ Name: 'worker-1', Mask: '////AA==' }), LEASES.cilium],
];

/** One scalar for each key, with list indices as segments. */
const traefik: readonly Entry[] = [
  ['traefik/http/middlewares/www/redirectRegex/replacement', 'https://example.com/${1}'],
  ['traefik/http/routers/app/entryPoints/0', 'websecure'],
  ['traefik/http/routers/app/rule', 'Host(`app.example.com`)'],
  ...Array.from({ length: 12 }, (_, at): Entry => [
    `traefik/http/services/app/loadBalancer/servers/${at}/url`,
    `http://10.0.1.${at + 1}:8080`,
  ]),
];

const instance = (Addr: string) => json({ Op: 0, Addr, Metadata: null });
/** go-zero, whose key ends with its lease in decimal; etcd's own naming for gRPC; Kratos. */
const services: readonly Entry[] = [
  ['user.rpc/7587873906211629829', '192.168.56.102:8080', LEASES.services],
  ['svc/10.0.0.1:80', instance('10.0.0.1:80'), LEASES.services],
  ['grpc://server-agent/10.0.0.2:80', instance('10.0.0.2:80'), LEASES.services],
  [
    '/microservices/orders/3f2b8c1e-5a4d-4e6f-9b7a-0c1d2e3f4a5b',
    json({ name: 'orders', version: 'v2', endpoints: ['grpc://10.0.0.7:9000'] }),
    LEASES.services,
  ],
];

/** Keys in the manner of gateways, DNS servers, network plugins and service registries. */
export const networks: readonly Entry[] = [apisix, coreDns, calico, cilium, traefik, services].flat();
