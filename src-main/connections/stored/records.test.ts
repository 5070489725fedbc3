import { expect, it } from 'vitest';
import { systemTls } from '../../etcd/tls/security';
import { connectionsFormat, unsavedRecord } from './records';

it('a Kubernetes connection of the third format gets its metrics address, and others stay as they are', () => {
  const spec = { endpoints: ['https://127.0.0.1:2379'], tls: systemTls, user: null };
  const plain = unsavedRecord('1', spec);
  const k3s = unsavedRecord('2', {
    ...spec,
    tls: { ...systemTls, preset: { kind: 'k3s', sudoAgreed: true } },
  });
  const reading = connectionsFormat.parse(JSON.stringify({ version: 3, connections: [plain, k3s] }));
  expect('content' in reading && reading.content.connections).toEqual([
    plain,
    { ...k3s, metricsUrls: ['http://127.0.0.1:2381'] },
  ]);
});
