import type { Pattern } from '@shared/contract/playground';
import * as v from 'valibot';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import {
  languagesAtHand,
  type RunningProgram,
  startCommand,
  startProgram,
} from '../../support/patterns/programs';
import { until } from '../../support/until';

let cluster: TestCluster;
const running: RunningProgram[] = [];
beforeAll(async () => {
  cluster = await startCluster({ size: 1, folder: etcdFolders().at(-1)?.folder ?? '' });
});
afterEach(() => Promise.all(running.splice(0).map((program) => program.dispose())));
afterAll(() => cluster.dispose());

const text = v.pipe(
  v.optional(v.string(), ''),
  v.transform((base64) => Buffer.from(base64, 'base64').toString()),
);
const answer = v.object({
  kvs: v.optional(
    v.array(
      v.object({ key: text, value: text, create_revision: v.number(), lease: v.optional(v.string(), '0') }),
    ),
    [],
  ),
});

/** The keys under a prefix, oldest first. */
async function keysOf(prefix: string) {
  const json = await cluster.etcdctl(['get', prefix, '--prefix', '--sort-by=CREATE', '--write-out=json']);
  const { kvs } = v.parse(answer, JSON.parse(json.replace(/"lease":(\d+)/g, '"lease":"$1"')));
  return kvs.map((kv) => ({ ...kv, lease: BigInt(kv.lease).toString(16) }));
}

const keyAt = (name: string, place: number) =>
  until(
    () => `key ${place}: ${running.map((each) => each.output()).join()}`,
    async () => (await keysOf(`${name}/`))[place],
    { deadlineMs: 40_000, everyMs: 200 },
  );

function etcdctl(...args: string[]): RunningProgram {
  const program = startCommand(['etcdctl', `--endpoints=${cluster.endpoints.join()}`, ...args]);
  running.push(program);
  return program;
}

describe.each(languagesAtHand())('the %s program', (language) => {
  // Wrong quoting would change this name in every language.
  const nameOf = (test: string) => `/${language}/it's "ü" $HOME \\u0022 {x}/${test}`;

  async function start(pattern: Pattern, name: string, ...args: string[]) {
    const program = await startProgram(
      pattern,
      language,
      { endpoints: cluster.endpoints, name, ttl: 5 },
      args,
    );
    running.push(program);
    return program;
  }

  it('for discovery registers, follows the other instances, and ends when a renewal finds its lease gone', async () => {
    const name = nameOf('discovery');
    await cluster.etcdctl(['put', `${name}/other:1`, 'earlier']);
    const program = await start('discovery', name, 'me:2');
    await program.says(/other:1\searlier/);
    const own = await keyAt(name, 1);
    expect(own.key).toBe(`${name}/me:2`);
    expect(JSON.parse(own.value)).toEqual({ Op: 0, Addr: 'me:2', Metadata: null });
    expect(await cluster.etcdctl(['lease', 'timetolive', own.lease])).toContain('TTL(5s)');

    await cluster.etcdctl(['del', `${name}/other:1`]);
    await program.says(/DELETE\s.*other:1/);
    await cluster.etcdctl(['lease', 'revoke', own.lease]);
    await program.says(/the lease (is|may be) lost/);
    expect(await program.ended).toBe(1);
  });

  it('for configuration reads, changes, and sees each change since it read', async () => {
    const name = nameOf('config');
    await cluster.etcdctl(['put', `${name}/level`, 'info']);
    const program = await start('config', name, 'level', 'very "loud"');
    await program.says(/level\sinfo\nPUT\s.*level\svery "loud"/);
    await cluster.etcdctl(['put', `${name}/limit`, '7']);
    await program.says(/PUT\s.*limit\s7/);
    expect(program.output().match(/^PUT/gm)).toHaveLength(2);
  });

  it.each([
    ['lock', 'lock', []],
    ['election', 'elect', ['me']],
  ] as const)('for the %s takes its turn between two of etcdctl %s', async (pattern, command, args) => {
    const name = nameOf(pattern);
    etcdctl(command, name, ...args);
    const first = await keyAt(name, 0);
    const program = await start(pattern, name, ...args);
    const own = await keyAt(name, 1);
    expect(own).toMatchObject({ key: `${name}/${own.lease}`, value: args.join() });
    const next = etcdctl(command, name, ...args);
    const last = await keyAt(name, 2);
    expect(program.output()).not.toContain('token');

    await cluster.etcdctl(['lease', 'revoke', first.lease]);
    await program.says(new RegExp(`with token ${own.create_revision}\n`));
    expect(next.output()).toBe('');

    program.pressEnter();
    expect(await program.ended, program.output()).toBe(0);
    expect(await keysOf(`${name}/`)).toEqual([last]);
    await next.says(new RegExp(last.lease));
    const results = (await keysOf(`${name}-result`)).map(({ value }) => Number(value));
    expect(results).toEqual(pattern === 'lock' ? [own.create_revision] : []);
  });

  it('for the lock writes nothing when it has lost the lock unawares', async () => {
    const name = nameOf('fenced');
    const program = await start('lock', name);
    await program.says(/with token/);
    await cluster.etcdctl(['del', `${name}/`, '--prefix']);
    program.pressEnter();
    await program.says(/the lock is lost/);
    expect(await keysOf(name)).toEqual([]);
  });
});
