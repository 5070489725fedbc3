import { failsDrill } from '@shared/contract/client-findings';
import { describe, expect, it } from 'vitest';
import type { SeenLease } from '../../local/relay/traffic/report';
import { Scene } from './scene.fixture';

/** A client that has just renewed a lease on n1. c2 is its connection to n2, and c3 belongs to another process. */
async function renewing(more: Partial<SeenLease> = {}): Promise<Scene> {
  const scene = new Scene();
  await scene.pass(3);
  const other = scene.connection('c3', 3, { process: { pid: 2, name: 'etcdctl' } });
  const connections = [scene.connection('c1', 1), scene.connection('c2', 2), other];
  scene.report({ connections, leases: [scene.lease('c1', more)] });
  return scene;
}

function loseConnection(scene: Scene): void {
  scene.report({ connections: [scene.connection('c1', 1, { end: { at: scene.now, by: 'node' } })] });
}

const found = (scene: Scene) => scene.standing('lease-not-renewed');

describe('a lease', () => {
  it('that is not renewed after a failure is a finding once its TTL has passed', async () => {
    const scene = await renewing({ ttl: 20 });
    loseConnection(scene);
    await scene.pass(19);
    expect(found(scene)).toEqual([]);
    expect(scene.findings.recovery()).toMatchObject({ leases: { pending: 1 }, undecided: 1 });
    await scene.pass(2);
    expect(found(scene)).toMatchObject([{ lease: 'abc', ttl: 20, isAfterFailure: true }]);
    expect(scene.findings.recovery()).toMatchObject({ leases: { lost: 1, pending: 0 }, undecided: 0 });
    expect(scene.findings.list.some(failsDrill)).toBe(true);
  });

  it.each<[string, (scene: Scene) => Partial<SeenLease> & { connection: string }]>([
    ['renewed over another connection', () => ({ connection: 'c2' })],
    ['renewed by another process', () => ({ connection: 'c3' })],
    ['replaced by a new one', ({ now }) => ({ connection: 'c2', lease: 'def', firstRenewedAt: now })],
    ['revoked', ({ now }) => ({ connection: 'c1', lastRenewedAt: 3000, revokedAt: now })],
    ['gone when the client tries it in time', () => ({ connection: 'c2', ttl: 0 })],
  ])('is no finding when it is %s', async (_, next) => {
    const scene = await renewing();
    loseConnection(scene);
    await scene.pass(30, () => ({ leases: [scene.lease('', next(scene))] }));
    expect(scene.findings.list.filter(({ evidence }) => evidence.kind === 'lease-not-renewed')).toEqual([]);
    expect(scene.findings.recovery().undecided).toBe(0);
  });

  it('that the client gave up for a new one counts as lost before it runs out', async () => {
    const scene = await renewing({ ttl: 60 });
    loseConnection(scene);
    scene.report({ leases: [scene.lease('c2', { lease: 'def', firstRenewedAt: scene.now })] });
    expect(scene.findings.recovery().leases).toEqual({ kept: 1, lost: 0, pending: 1 });
    await scene.pass(2);
    expect(scene.findings.recovery().leases).toEqual({ kept: 1, lost: 1, pending: 0 });
  });

  it('is no finding when its process has ended, or while the cluster has no leader', async () => {
    const [ended, leaderless] = [await renewing(), await renewing()];
    ended.ended.add(1);
    const end = { at: ended.now, by: 'client' } as const;
    ended.report({ connections: [ended.connection('c1', 1, { end }), ended.connection('c2', 2, { end })] });
    leaderless.hasLeader = false;
    for (const scene of [ended, leaderless]) {
      await scene.pass(60);
      expect(found(scene)).toEqual([]);
    }
    expect(ended.findings.recovery().leases).toEqual({ kept: 1, lost: 0, pending: 0 });
  });

  it('that the client let go before a failure is only advice', async () => {
    const scene = await renewing();
    await scene.pass(3);
    loseConnection(scene);
    await scene.pass(10);
    expect(found(scene)).toMatchObject([{ isAfterFailure: false }]);
    expect(scene.findings.list.some(failsDrill)).toBe(false);
  });

  it.each([
    ['the machine slept', false],
    ['nobody looked, and the relay has forgotten it', true],
  ])('is no finding at once after an hour in which %s', async (_, isFirst) => {
    const scene = await renewing();
    scene.now += 3_600_000;
    scene.isFirst = isFirst;
    await scene.pass(isFirst ? 30 : 5);
    expect(found(scene)).toEqual([]);
  });

  it('that was renewed once, with no failure, is no finding', async () => {
    const scene = await renewing({ renewals: 1 });
    await scene.pass(30);
    expect(found(scene)).toEqual([]);
  });

  it('that the client tries too late stays a finding, until it has a new lease', async () => {
    const scene = await renewing();
    loseConnection(scene);
    await scene.pass(11);
    scene.report({ leases: [scene.lease('c2', { ttl: 0 })] });
    expect(found(scene)).toHaveLength(1);
    scene.report({ leases: [scene.lease('c2', { lease: 'def', firstRenewedAt: scene.now })] });
    expect(found(scene)).toEqual([]);
    expect(scene.findings.recovery().leases).toEqual({ kept: 1, lost: 1, pending: 0 });
  });
});
