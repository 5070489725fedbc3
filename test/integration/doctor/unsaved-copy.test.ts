import { assert, expect, it, onTestFinished, vi } from 'vitest';
import { openConnection } from '../../support/access';
import { draftOf } from '../../support/connection-draft';
import { evidenceOf, troublesIn } from '../../support/doctor';
import { startCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { forTest } from '../../support/for-test';

// A command that is given a password opens such a copy.
it('an unsaved copy of a connection is judged by the scrapes, sizes and scan of the saved one', async () => {
  const { endpoints } = await forTest(startCluster({ size: 1 }));
  const spec = { endpoints: [...endpoints], tls: null, user: null };
  const { client, signal } = await openConnection(spec);
  const { id } = await client.connections.save({ id: null, draft: draftOf(endpoints) });
  const saved = { kind: 'remote', id } as const;
  await client.doctor.check({ connection: saved, hashes: false });
  for (let put = 0; put < 110; put++) await putAll(endpoints[0] ?? '', [[`/app/${put}`, 'x'.repeat(1000)]]);
  await client.usage.scan({ connection: saved, delimiters: [Buffer.from('/')] });
  const scans = await client.usage.watch({ connection: saved }, { signal });
  for await (const { scan } of scans) if (scan) break;
  // A trend needs a minute.
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true, now: Date.now() + 70_000 });
  onTestFinished(() => void vi.useRealTimers());

  const copy = await (await client.connections.open({ spec, like: id }, { signal })).next();
  assert(!copy.done);
  const ofCopy = await client.doctor.check({ connection: copy.value, hashes: false });
  const ofSaved = await client.doctor.check({ connection: saved, hashes: false });
  for (const check of ['failed-calls', 'growth'] as const)
    expect(evidenceOf(ofCopy, check)[0]).toHaveProperty('spanMs');
  expect(evidenceOf(ofCopy, 'prefixes')[0]).toMatchObject({ name: '/app/' });
  expect(troublesIn(ofCopy)).toEqual(troublesIn(ofSaved));
});
