import { describe, expect, it, onTestFinished } from 'vitest';
import { campaign, electedLeader, resign } from '../../../src-main/etcd/calls/election';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { lock, unlock } from '../../../src-main/etcd/calls/lock';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { withPlayground } from '../../support/patterns/play';
import { languagesAtHand, startCommand, startProgram } from '../../support/patterns/programs';
import { inTurn } from '../drills/built-in';

/** Queues, and resolves once it holds, with the way to let go. */
type Rival = (pattern: 'lock' | 'election', etcd: EtcdClient, name: string) => Promise<() => unknown>;

const etcdctl: Rival = async (pattern, { endpoints }, name) => {
  const words = pattern === 'lock' ? ['lock', name] : ['elect', name, 'rival'];
  // etcdctl lets go when it is told to end.
  const program = startCommand([
    'sh',
    '-c',
    'etcdctl "$@" & read line; kill $!; wait',
    'sh',
    `--endpoints=${endpoints.join()}`,
    ...words,
  ]);
  onTestFinished(() => program.dispose());
  await program.says(new RegExp(`^${name}/`));
  return () => program.pressEnter();
};

const service: Rival = async (pattern, etcd, name) => {
  const request = {
    name: Buffer.from(name),
    lease: (await grantLease(etcd, { ttl: 120 })).id,
    value: Buffer.from('rival'),
  };
  const patient = { deadlineMs: 60_000 };
  if (pattern === 'lock') return lock(etcd, request, patient).then((key) => () => unlock(etcd, key));
  expect(Buffer.from((await electedLeader(etcd, request.name))?.value ?? []).toString()).toBe('candidate-1');
  return campaign(etcd, request, patient).then((leader) => () => resign(etcd, leader));
};

const go: Rival = async (pattern, { endpoints }, name) => {
  const program = await startProgram(pattern, 'go', { endpoints, name, ttl: 10 }, ['rival']);
  onTestFinished(() => program.dispose());
  await program.says(/with token/);
  return () => program.pressEnter();
};

const rivals = {
  etcdctl,
  "etcd's own service": service,
  ...(languagesAtHand().includes('go') && { "Go's concurrency package": go }),
};

describe.each([
  ['lock', 'worker', 2],
  ['election', 'candidate', 3],
] as const)('in the %s playground', (pattern, role, turn) => {
  it.each(inTurn(turn))(
    `a client waits for ${Object.keys(rivals).join(', ')}, and they for it, on etcd $version`,
    { timeout: 180_000 },
    (version) =>
      withPlayground(version, 1, pattern, async ({ etcd, playground, site, sees, client, holder }) => {
        const ours = `${role}-1`;
        for (const other of [2, 3]) await playground.act(`${role}-${other}`, 'stop');
        for (const rival of Object.values(rivals)) {
          await holder();
          await sees(() => site.value.entries.length === 1);
          let holds = false;
          const holding = rival(pattern, etcd, playground.state.prefix.slice(0, -1)).finally(
            () => (holds = true),
          );
          if (pattern === 'election') {
            await sees(() => site.value.entries.length === 2);
            const { accepted } = playground.state.resource;
            await sees(({ resource }) => resource.accepted > accepted + 1);
            expect(holds).toBe(false);
            await playground.act(ours, 'resign');
            await client(ours, ({ belief }) => belief.phase === 'idle');
            await playground.act(ours, 'campaign');
          }
          const letGo = await holding;
          await client(
            ours,
            ({ belief }) =>
              belief.phase === 'waiting' && site.value.entries[1]?.name === (belief.key?.name ?? ''),
          );
          await letGo();
        }
        await holder();
      }),
  );
});
