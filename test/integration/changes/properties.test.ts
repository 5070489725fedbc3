import type { PlanRequest } from '@shared/contract/changes';
import fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { compare, copy, fill, type Folder, folder, move, read } from '../../support/changes/requests';
import { serveChanges, type ServedChanges } from '../../support/changes/served-changes';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { scaled } from '../../support/matrix';

let cluster: TestCluster;
let served: ServedChanges;
let runs = 0;
const settings = { seed: 74, numRuns: scaled(15, 100) };
const LEASE = 7n;

/** Few letters, so that folders overlap and keys collide. */
const name = (maxLength: number) => fc.string({ unit: fc.constantFrom('a', 'b', '\0', '\xff'), maxLength });
const value = fc.constantFrom('', '1', '2', '\0\xff', `1@${LEASE}`);
const keys = (maxKeys: number) =>
  fc.dictionary(name(4), value, { maxKeys, size: 'max', noNullPrototype: true });
const collisions = fc.constantFrom('skip', 'overwrite');

async function filled(content: Folder): Promise<string> {
  const root = `${runs++}/`;
  await fill(served.client, root, content, 6);
  return root;
}

beforeAll(async () => {
  // With this limit, a few keys make a flat transaction, a nested one, or batches.
  cluster = await startCluster({ size: 1, flags: ['--max-txn-ops=8', '--unsafe-no-fsync'] });
  served = await serveChanges(cluster.endpoints);
  await grantLease(served.client, { ttl: 3600, id: LEASE });
});
afterAll(async () => {
  await served.dispose();
  await cluster.dispose();
});

it('applying a comparison makes both sides equal', async () => {
  const plain = (content: Folder) => Object.entries(content).map(([key, text]) => [key, text.split('@')[0]]);
  const property = fc.asyncProperty(keys(30), keys(30), async (left, right) => {
    const [from, to] = [await filled(left), await filled(right)];
    await served.run(compare(from, to));
    expect(plain(await read(served.client, to))).toEqual(plain(await read(served.client, from)));
  });
  await fc.assert(property, settings);
});

it('a move loses no key, also where its target overlaps its source', async () => {
  const property = fc.asyncProperty(
    keys(60),
    name(1),
    name(2),
    fc.boolean(),
    async (content, start, more, isOut) => {
      const [from, to] = isOut ? [start + more, start] : [start, start + more];
      const root = await filled(content);
      await served.run(move(root + from, root + to, 'skip'));
      const renamed = (key: string) => to + key.slice(from.length);
      const moves = (key: string): boolean =>
        from !== to && key.startsWith(from) && (!(renamed(key) in content) || moves(renamed(key)));
      const expected = Object.entries(content).map(([key, text]) => [moves(key) ? renamed(key) : key, text]);
      expect(await read(served.client, root)).toEqual(Object.fromEntries(expected));
    },
  );
  await fc.assert(property, settings);
});

it('undo restores exactly what was there, or refuses and writes nothing', async () => {
  const requests = fc
    .tuple(fc.nat(5), name(2), name(2), collisions)
    .map(([kind, from, to, policy]) => (root: string): PlanRequest => {
      const source = folder(root + from);
      if (kind === 0) return { kind: 'delete', source };
      if (kind === 1) return { kind: 'lease', source, lease: LEASE.toString(16) };
      if (kind === 2) return compare(root + from, root + to);
      return (kind === 3 ? copy : move)(root + from, root + to, policy);
    });
  const property = fc.asyncProperty(keys(60), requests, keys(2), async (before, request, edits) => {
    const root = await filled(before);
    const { change } = await served.run(request(root));
    const after = await read(served.client, root);
    if (!served.journal.find(change)) {
      expect(after).toEqual(before);
      return;
    }
    const edited = Object.fromEntries(Object.keys(edits).map((key) => [key, 'edited']));
    await fill(served.client, root, edited);
    const undo = await served.undo(change).catch((error: unknown) => {
      expect(error).toMatchObject({ code: 'KEYS_CHANGED' });
      expect(edited).not.toEqual({});
      return null;
    });
    expect(await read(served.client, root)).toEqual({ ...(undo ? before : after), ...edited });
    if (!undo) return;
    await served.undo(undo.change);
    expect(await read(served.client, root)).toEqual({ ...after, ...edited });
  });
  await fc.assert(property, { ...settings, numRuns: 2 * settings.numRuns });
});
