import fc from 'fast-check';
import { expect, it } from 'vitest';
import { scaled } from '../../../test/support/matrix';
import { storedLease } from './kubernetes-lease.fixture';
import { meaningOf } from './meaning';

it.each([
  ['user.rpc/7587873906211629829', '10.0.0.2:8080', ['user.rpc', '10.0.0.2:8080', '']],
  [
    'svc/10.0.0.1:80',
    '{"Op":0,"Addr":"10.0.0.1:80","Metadata":{"zone":"a"}}',
    ['svc', '10.0.0.1:80', 'zone=a'],
  ],
  [
    '/microservices/cart/1',
    '{"name":"cart","version":"v2","metadata":null,"endpoints":["grpc://a:1"]}',
    ['cart', 'grpc://a:1', 'version=v2'],
  ],
  [
    '/service/db/members/pg1',
    '{"conn_url":"postgres://u:se@cret@a:5432/x","role":"primary"}',
    ['db', 'postgres://u:••••••••@a:5432/x', 'role=primary'],
  ],
  ['/own/web/one', '{"id":7252327498286490579}', ['web', 'one', 'id=≈7252327498286491000']],
])('%s is read as an instance', (key, value, [service, who, metadata]) => {
  expect(meaningOf('discovery', key, Buffer.from(value))).toEqual({ service, who, metadata, term: null });
});

it.each([
  ['JSON', '{"kind":"Secret","stringData":{"pw":"hunter2"}}'],
  ['YAML', 'kind: Secret\ndata:\n  pw: hunter2'],
  ['long JSON', `{"kind":"Secret","data":{"pw":"${'hunter2'.repeat(1000)}"}}`],
])('a Secret in %s is hidden', (_, value) => {
  for (const pattern of ['discovery', 'lock'] as const)
    expect(JSON.stringify(meaningOf(pattern, 'a/b', Buffer.from(value)))).not.toContain('hunter2');
});

it('a Kubernetes Lease tells its holder and its term', () => {
  expect(meaningOf('election', '/registry/leases/a/b', storedLease('node-1', 100, 200))).toMatchObject({
    who: 'node-1',
    term: { acquiredAt: 100_000, endsAt: 215_000, ttl: 15 },
  });
});

it('a value with more fields than a Lease has is not read to its end', () => {
  const lease = storedLease('node-1');
  const value = Buffer.concat([
    lease.subarray(0, 4),
    Buffer.from('7800'.repeat(101), 'hex'),
    lease.subarray(4),
  ]);
  expect(meaningOf('election', 'k', value).term).toBeNull();
});

it('a damaged Lease has no term, or one that is a date', () => {
  const whole = storedLease('node-1');
  const damage = fc.array(fc.tuple(fc.nat(whole.length - 1), fc.nat(255)), { maxLength: 4 });
  const holds = fc.property(damage, (changes) => {
    const value = Buffer.from(whole);
    for (const [at, byte] of changes) value[at] = byte;
    return !Number.isNaN(new Date(meaningOf('election', 'k', value).term?.endsAt ?? 0).getTime());
  });
  fc.assert(holds, { numRuns: scaled(2000, 20_000) });
});

it('very deep JSON is shown as text', () => {
  const deep = `${'{"":'.repeat(800)}1${'}'.repeat(800)}`;
  expect(meaningOf('discovery', 'web/one', Buffer.from(deep))).toMatchObject({
    who: `${deep.slice(0, 300)}…`,
    metadata: '',
  });
});
