import { gzipSync } from 'node:zlib';
import { searchModes, type SearchQuery, searchTargets } from '@shared/contract/search';
import fc from 'fast-check';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog as log } from '../../../src-main/base/log';
import { compact, put, putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { UserTokens } from '../../../src-main/etcd/auth/token';
import { plainSecurity } from '../../../src-main/etcd/tls/security';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { fieldValue } from '../../support/keys/field';
import { openSearches, outcomeOf } from '../../support/keys/searches';

const text = (units: string, minLength: number, maxLength: number) =>
  fc.string({ unit: fc.constantFrom(...Array.from(units)), minLength, maxLength });
const LETTERS = 'abAéÉ/';
const entry = fc.record({
  key: text(LETTERS, 1, 7),
  content: text(LETTERS, 0, 9),
  isPacked: fc.boolean(),
  lease: fc.constantFrom(0n, 0xan, 0xbn),
});
const BATCH = 100;
const stored = fc
  .sample(fc.uniqueArray(entry, { minLength: 600, maxLength: 600, selector: ({ key }) => key }), {
    numRuns: 1,
    seed: 1,
  })
  .flat()
  .map((each, at) => ({
    ...each,
    value: each.isPacked ? gzipSync(each.content) : Buffer.from(each.content),
    revision: 2 + Math.floor(at / BATCH),
  }))
  .sort((a, b) => Buffer.compare(Buffer.from(a.key), Buffer.from(b.key)));

const texts = {
  substring: text(LETTERS, 0, 3),
  prefix: text(LETTERS, 0, 2),
  glob: text(`${LETTERS}****??`, 1, 5),
  regex: text(`${LETTERS}.|^$`, 1, 4),
};
const filters = fc.record(
  {
    lease: fc.constantFrom('some', 'none', 'a'),
    minSize: fc.nat(8),
    maxSize: fc.nat(30),
    minRevision: fc.nat(5),
    maxRevision: fc.integer({ min: 3, max: 8 }),
  },
  { requiredKeys: [] },
);
const queries = fc.constantFrom(...searchModes).chain((mode) =>
  fc.record({
    mode: fc.constant(mode),
    text: texts[mode],
    matchCase: fc.boolean(),
    target: fc.constantFrom(...searchTargets),
    scope: text(LETTERS, 0, 1),
  }),
);

function plainScan(query: SearchQuery): string[] {
  const glob = `^${query.text.replaceAll('?', '.').replaceAll('*', '.*')}$`;
  const source = { substring: query.text, regex: query.text, prefix: `^${query.text}`, glob }[query.mode];
  const regex = new RegExp(source, query.matchCase ? '' : 'i');
  return stored
    .filter(({ key }) => key.startsWith(query.scope))
    .filter(({ lease }) => ({ some: lease > 0n, none: lease === 0n, a: lease === 0xan })[query.lease] ?? true)
    .filter(({ value }) => value.length >= (query.minSize ?? 0) && value.length <= (query.maxSize ?? 999))
    .filter(({ revision }) => revision >= (query.minRevision ?? 0) && revision <= (query.maxRevision ?? 999))
    .filter(({ key, content }) =>
      ({ keys: [key], values: [content], both: [key, content] })[query.target].some((each) =>
        regex.test(each),
      ),
    )
    .map(({ key }) => key);
}

describe.each(etcdFolders())('a search in etcd $version', ({ folder }) => {
  const parts = new DisposableStore();
  let cluster: TestCluster;
  let client: EtcdClient;
  let engine: ReturnType<typeof openSearches>;

  beforeAll(async () => {
    cluster = parts.add(await startCluster({ folder, size: 1 }));
    client = parts.add(new EtcdClient({ endpoints: cluster.endpoints, log }));
    for (const id of [0xan, 0xbn]) await grantLease(client, { id, ttl: 3600 });
    for (let at = 0; at < stored.length / BATCH; at++) {
      const batch = stored.filter(({ revision }) => revision === 2 + at);
      await txn(client, {
        success: batch.map(({ key, value, lease }) => putOperation({ key: Buffer.from(key), value, lease })),
      });
    }
    engine = openSearches(client, parts);
  }, 60_000);
  afterEach(() => void vi.restoreAllMocks());
  afterAll(() => parts.dispose());

  const write = async (key: string) => (await put(client, { key: Buffer.from(key) })).header?.revision ?? 0n;
  /** Searches all values, and does something between its first two pages. */
  function interrupted(meanwhile: () => unknown) {
    vi.spyOn(engine.values, 'contents').mockImplementationOnce(async (_connection, pairs) => {
      await meanwhile();
      return pairs.map(({ value }) => value);
    });
    return outcomeOf(engine.start({ target: 'values' }));
  }

  it('finds what a plain scan of keys and decoded values finds', async () => {
    const property = fc.asyncProperty(queries, fc.oneof(fc.constant({}), filters), async (query, more) => {
      const found = await outcomeOf(engine.start({ ...query, ...more }));
      expect(found).toMatchObject({ phase: 'done', keys: plainScan(found.query), searched: found.of });
    });
    await fc.assert(property, { numRuns: 60 });
  }, 60_000);

  it('reads all pages at the revision of the first', async () => {
    const found = await interrupted(() => write('ü-late'));
    expect(found).toMatchObject({ phase: 'done', revision: '7', keys: stored.map(({ key }) => key) });
  });

  it('says so when that revision is compacted', async () => {
    const found = await interrupted(async () => compact(client, { revision: await write('ü-late') }));
    expect(found).toMatchObject({ phase: 'failed', failure: { code: 'SCAN_COMPACTED' } });
  });

  it('keeps its hits when its job is cancelled', async () => {
    const search = engine.start({ target: 'values' });
    const { job } = await outcomeOf(search, 1);
    await engine.jobs.cancel(job ?? '');
    const { phase, rows, searched } = await outcomeOf(search);
    expect([phase, rows.length]).toEqual(['stopped', searched]);
    expect(searched).toBeLessThan(stored.length);
    expect(engine.jobs.state.value.jobs.at(-1)).toMatchObject({
      status: { state: 'cancelled' },
      progress: { done: searched },
    });
  });

  it('takes minutes for the revision that was seen then', async () => {
    const revision = await write('ü-old');
    await write('ü-new');
    client.lineage.times.note(revision - 2n, Date.now() - 3_600_000);
    client.lineage.times.note(revision, Date.now() - 600_000);
    expect(await outcomeOf(engine.start({ minutes: 5 }))).toMatchObject({
      keys: ['ü-new'],
      since: { revision: String(revision) },
    });
  });

  it('finds a Kubernetes Secret without showing its data', async () => {
    await put(client, {
      key: Buffer.from('secret'),
      value: fieldValue('/registry/secrets/default/db-login'),
    });
    const snippetOf = async (sought: string) =>
      (await outcomeOf(engine.start({ text: sought, target: 'values', scope: 'secret' }))).rows[0]?.inValue;
    expect(JSON.stringify(await snippetOf('password'))).toContain(': •••••••• username: ••••••••');
    expect(await snippetOf(btoa('hunter2'))).toBe('masked');
  });

  it('shows nothing of a value whose key is named like a secret', async () => {
    await put(client, { key: Buffer.from('named/db-password'), value: Buffer.from('hunter2') });
    const { rows } = await outcomeOf(engine.start({ text: 'hunt', target: 'values', scope: 'named/' }));
    expect(rows).toMatchObject([{ inValue: 'masked' }]);
  });

  it('finds a token by its stored text, too', async () => {
    const value = fieldValue('/encoded/jwt');
    await put(client, { key: Buffer.from('token'), value });
    expect((await outcomeOf(engine.start({ text: String(value), target: 'values' }))).keys).toEqual([
      'token',
    ]);
  });

  it('does not show the base64 of a secret', async () => {
    const urls = { 'wrapped/a': 'https://example.com', 'wrapped/b': 'https://ann:hunter2@example.com' };
    for (const [key, url] of Object.entries(urls))
      await put(client, { key: Buffer.from(key), value: Buffer.from(btoa(JSON.stringify({ url }))) });
    const { rows } = await outcomeOf(engine.start({ text: 'eyJ', target: 'values', scope: 'wrapped/' }));
    expect(rows).toMatchObject([{ inValue: { match: 'eyJ' } }, { inValue: 'masked' }]);
  });

  it('searches a value that is too complex as it is stored, and counts it', async () => {
    vi.spyOn(engine.values, 'contents').mockResolvedValueOnce([null]);
    const found = await outcomeOf(engine.start({ text: 'eyJ', target: 'values', scope: 'token' }));
    expect(found).toMatchObject({ phase: 'done', keys: ['token'], undecoded: 1 });
  });

  it('decodes a page in parts when it inflates to too much', async () => {
    const search = async () => (await outcomeOf(engine.start({ text: 'ab', target: 'values' }))).keys;
    const whole = await search();
    const contents = engine.values.contents.bind(engine.values);
    vi.spyOn(engine.values, 'contents').mockImplementationOnce((connection, pairs) =>
      contents(connection, pairs.slice(0, 1)),
    );
    expect(await search()).toEqual(whole);
  });

  it('searches only the ranges that a user may read, and says so', async () => {
    const commands = [
      'user add root:x',
      'user grant-role root root',
      'user add ann:x',
      'role add some',
      'user grant-role ann some',
      'role grant-permission some read --prefix=true b',
      'role grant-permission some read ü-new',
      'auth enable',
    ];
    for (const command of commands) await cluster.etcdctl(command.split(' '));
    const credentials = { security: plainSecurity, tokens: new UserTokens('ann', 'x') };
    const ann = openSearches(
      parts.add(new EtcdClient({ endpoints: cluster.endpoints, log, credentials })),
      parts,
    );
    const keys = [...stored.map(({ key }) => key).filter((key) => key.startsWith('b')), 'ü-new'];
    for (const target of searchTargets) {
      expect(await outcomeOf(ann.start({ target }))).toMatchObject({ phase: 'done', isPartial: true, keys });
      expect(await outcomeOf(ann.start({ target, scope: 'a' }))).toMatchObject({ phase: 'done', keys: [] });
    }
  });
});
