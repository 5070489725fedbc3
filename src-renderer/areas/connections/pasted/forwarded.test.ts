import { expect, it } from 'vitest';
import { readPasted } from './pasted';

it.each([
  ['a command', 'kubectl port-forward -n db svc/kv 22379:2379 &', ['http://127.0.0.1:22379']],
  ['a web page', 'kubectl\u00a0port-forward\u00a0svc/kv\u00a01:2379', ['http://127.0.0.1:1']],
  ['lines that end with CR', 'services:\r  a:\r    ports: ["1:2379"]\r', ['http://127.0.0.1:1']],
  ['one number', '$ kubectl -n db port-forward pod/kv-0 2379', ['http://127.0.0.1:2379']],
  ['the peer port, too', 'oc port-forward kv-0 2380 \\\r\n  22379:2379', ['http://127.0.0.1:22379']],
  ['an unusual port', 'kubectl port-forward svc/kv 4001:4001', ['http://127.0.0.1:4001']],
  ['an address', 'kubectl port-forward --address 192.0.2.5 svc/kv 1:client', ['http://192.0.2.5:1']],
  [
    'a port that kubectl chose',
    'kubectl port-forward svc/kv :2379\nForwarding from 127.0.0.1:41234 -> 2379\nForwarding from [::1]:41234 -> 2379',
    ['http://127.0.0.1:41234'],
  ],
  [
    'docker ps',
    'ID IMAGE PORTS\n1f etcd 0.0.0.0:22379->2379/tcp, :::22379->2379/tcp, 0.0.0.0:22380->2380/tcp\n2e web 0.0.0.0:80->80/tcp',
    ['http://127.0.0.1:22379'],
  ],
  ['docker port', '2379/tcp -> 0.0.0.0:22379\n2380/tcp -> 0.0.0.0:22380', ['http://127.0.0.1:22379']],
  ['docker run', 'docker run -d -p 22379:2379 -p 2380:2380 bitnami/etcd', ['http://127.0.0.1:22379']],
  [
    'a compose file with nothing else',
    'services:\n  a:\n    ports: ["1:2379"]\n  b:\n    ports:\n      - 2:2379\n  web:\n    ports: ["80:80"]\n',
    ['http://127.0.0.1:1', 'http://127.0.0.1:2'],
  ],
])('the port on this machine is found in %s', (_, text, endpoints) => {
  expect(readPasted(text)).toEqual({ connection: { endpoints }, notes: [] });
});

it.each([
  'kubectl port-forward svc/kv 1:2379 &\netcdctl --endpoints=https://localhost:1 get a',
  'kubectl port-forward svc/grafana 3000:80 &\netcdctl --endpoints=https://localhost:1 get a',
])('an endpoint that needs no forwarding stays: %j', (text) => {
  expect(readPasted(text)).toEqual({ connection: { endpoints: ['https://localhost:1'] }, notes: [] });
});

const NOTES = `NAME: kv
LAST DEPLOYED: Mon Jan  4 10:00:00 2027
NOTES:
To create a client pod, run:

    kubectl run kv-client --restart='Never' --env PW=$(kubectl get secret kv -o jsonpath="{.data.pw}" | base64 -d) --env ETCDCTL_ENDPOINTS="https://kv.db.svc:2379" -- sleep infinity

Then:

    etcdctl --user root:$ETCD_ROOT_PASSWORD put /a b
`;
const noPassword = { kind: 'password', names: ['$ETCD_ROOT_PASSWORD'] };

it('the notes of a chart give the endpoint and the user, and say that the password is missing', () => {
  expect(readPasted(NOTES)).toEqual({
    connection: { endpoints: ['https://kv.db.svc:2379'], user: 'root' },
    notes: [noPassword],
  });
});

it('their forwarded port replaces the name inside Kubernetes, and keeps its TLS', () => {
  expect(readPasted(`${NOTES}\nFrom outside:\n\n    kubectl port-forward svc/kv 2379:2379 &\n`)).toEqual({
    connection: { endpoints: ['https://127.0.0.1:2379'], user: 'root' },
    notes: [noPassword, { kind: 'forwarded', endpoints: ['https://kv.db.svc:2379'] }],
  });
});
