import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { writeAll } from '../../src-main/sources/formats/file-input.fixture';
import { readBytes } from '../../src-main/sources/formats/formats.fixture';
import { markedAsMasked } from '../../src-main/sources/formats/masked';
import { recognise } from '../../src-main/sources/formats/recognise';
import { writeScript } from '../../src-main/sources/formats/write-script';
import { cleanEnv } from '../support/etcd/clean-env';
import { etcdFolders, startCluster } from '../support/etcd/etcd';
import { forTest } from '../support/for-test';

const pairs = Object.entries({
  '-dash': '-v',
  '/$(exit 1)': `'"\`exit 1\`\\x41!`,
  '/empty': '',
  '/lines\n': 'two\r\nlines\n\n',
  '/long': '%s'.repeat(100_000),
  '/nul\x00': '',
  '/\xff': '\x00\xff\x80',
}).map(([key, value]) => [Buffer.from(key, 'latin1'), Buffer.from(value, 'latin1')] as const);

it.each(etcdFolders())(
  'an exported script puts exactly its keys, also with sh, and etcdctl $version prints them as an import reads them',
  async ({ folder }) => {
    const cluster = await forTest(startCluster({ folder, size: 1 }));
    const scratch = await mkdtemp(join(tmpdir(), 'quorate-script-'));
    onTestFinished(() => rm(scratch, { recursive: true }));
    const script = join(scratch, 'keys.sh');
    const masked = ['/secret', markedAsMasked('user: ann\npassword: ***')] as const;
    await writeFile(script, await writeAll(writeScript, [...pairs, masked], { isMasked: true }));

    const PATH = [folder, process.env.PATH].join(delimiter);
    const env = { ...cleanEnv(), PATH, ETCDCTL_ENDPOINTS: cluster.endpoints.join() };
    await promisify(execFile)('sh', [script], { env });

    const printed = await cluster.etcdctl(['get', '--prefix', '', '--hex']);
    expect(recognise('keys.txt', printed)).toBe('etcdctl-hex');
    expect(await readBytes('etcdctl-hex', printed)).toEqual(pairs);
  },
);
