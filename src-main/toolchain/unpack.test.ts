import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, readlink, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { scaled } from '../../test/support/matrix';
import type { ArchiveEntry } from '../../test/support/archives';
import { tarball, tarHeader, zipball } from '../../test/support/archives';
import { OFFICIAL_BASE, releaseOf } from './release';
import type { Target } from './target';
import { unpack } from './unpack';
import { supportedVersion } from './version';

/** A reason that names what is wrong: ours, or that of the library that reads zips, which is stricter. */
const naming = (name: string) =>
  expect.toSatisfy((reason: object) => JSON.stringify(reason).includes(name)) as object;

const LINUX: Target = { system: 'linux', machine: 'amd64' };
const MAC: Target = { system: 'darwin', machine: 'arm64' };
const WINDOWS: Target = { system: 'windows', machine: 'amd64' };

let folder: string;
beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), 'quorate-unpack-'))));
afterEach(() => rm(folder, { recursive: true }));

/** The start of a program for `target`, and a mark to recognise it. */
function program(target: Target, mark: string): Buffer {
  const bytes = Buffer.alloc(4096 + mark.length);
  bytes.write(mark, 4096);
  if (target.system === 'linux') {
    bytes.writeUInt32BE(0x7f454c46);
    bytes.writeUInt16LE(target.machine === 'amd64' ? 62 : 183, 18);
  } else if (target.system === 'darwin') {
    bytes.writeUInt32BE(0xcffaedfe);
    bytes.writeUInt32LE(target.machine === 'amd64' ? 0x01000007 : 0x0100000c, 4);
  } else {
    bytes.write('MZ');
    bytes.writeUInt32LE(0x80, 0x3c);
    bytes.write('PE\0\0', 0x80);
    bytes.writeUInt16LE(target.machine === 'amd64' ? 0x8664 : 0xaa64, 0x84);
  }
  return bytes;
}

/** Unpacks the entries as an archive for `target` and returns the names of the resulting files. */
async function unpacked(
  entries: readonly ArchiveEntry[],
  target: Target,
  signal?: AbortSignal,
): Promise<string[]> {
  const archive = join(folder, 'archive');
  const into = join(folder, 'into', 'programs');
  await writeFile(archive, target.system === 'linux' ? tarball(entries) : zipball(entries));
  await mkdir(into, { recursive: true });
  await unpack(archive, releaseOf(supportedVersion('3.6.14'), target, OFFICIAL_BASE), target, into, signal);
  return (await readdir(into)).sort();
}

describe.each([
  ['a .tar.gz', LINUX, ''],
  ['a .zip', MAC, ''],
  ['a .zip for Windows', WINDOWS, '.exe'],
] as const)('%s', (_name, target, suffix) => {
  const entry = (name: string, mark = name): ArchiveEntry => ({ name, body: program(target, mark) });
  const etcd = entry(`etcd-v3.6.14/etcd${suffix}`, 'the etcd');

  it('is not unpacked after Cancel', async () => {
    await expect(unpacked([etcd], target, AbortSignal.abort())).rejects.toMatchObject({ code: 'CANCELLED' });
  });

  it('gives its programs and nothing else of it', async () => {
    const others = [
      entry(`etcd-v3.6.14/etcdctl${suffix}`),
      { name: 'etcd-v3.6.14/README.md', body: Buffer.from('# etcd') },
      { name: 'etcd-v3.6.14/Documentation/notes', body: Buffer.alloc(0) },
    ];
    expect(await unpacked([etcd, ...others], target)).toEqual([`etcd${suffix}`, `etcdctl${suffix}`]);
    const path = join(folder, 'into', 'programs', `etcd${suffix}`);
    expect((await readFile(path)).toString('latin1', 4096)).toBe('the etcd');
    expect((await stat(path)).mode & 0o777).toBe(0o755);
  });

  it.each<[string, readonly ArchiveEntry[], object]>([
    [
      'a name that leads upwards',
      [etcd, entry(`../../etcdctl${suffix}`)],
      {
        code: 'ARCHIVE_UNUSABLE',
        data: { reason: naming('..') },
      },
    ],
    [
      'an absolute name',
      [etcd, entry(`/etcdctl${suffix}`)],
      {
        code: 'ARCHIVE_UNUSABLE',
        data: { reason: naming('/etcdctl') },
      },
    ],
    [
      'a link for its etcd',
      [{ ...etcd, body: Buffer.from('/bin/sh'), kind: 'link' }],
      { code: 'ARCHIVE_UNUSABLE', data: { reason: { kind: 'no-file', name: `etcd${suffix}` } } },
    ],
    [
      'two etcds',
      [etcd, entry(`other/etcd${suffix}`)],
      { code: 'ARCHIVE_UNUSABLE', data: { reason: { kind: 'twice', name: `etcd${suffix}` } } },
    ],
    [
      'no etcd',
      [entry(`etcd-v3.6.14/etcdctl${suffix}`)],
      { code: 'ARCHIVE_UNUSABLE', data: { reason: { kind: 'no-etcd' } } },
    ],
    [
      'a script for its etcdctl',
      [etcd, { name: `etcdctl${suffix}`, body: Buffer.from('#!/bin/sh\n') }],
      { code: 'ARCHIVE_UNUSABLE', data: { reason: { kind: 'no-program', name: `etcdctl${suffix}` } } },
    ],
    [
      'a program for another machine',
      [
        {
          ...etcd,
          body: program({ ...target, machine: target.machine === 'amd64' ? 'arm64' : 'amd64' }, ''),
        },
      ],
      { code: 'WRONG_ARCHITECTURE', data: { path: `etcd${suffix}` } },
    ],
    [
      'a program for another system',
      [{ ...etcd, body: program(target === LINUX ? MAC : LINUX, '') }],
      { code: 'WRONG_ARCHITECTURE', data: { path: `etcd${suffix}` } },
    ],
  ])('with %s is refused, and writes nothing outside its folder', async (_fault, entries, failure) => {
    await expect(unpacked(entries, target)).rejects.toMatchObject(failure);
    expect((await readdir(folder)).sort()).toEqual(['archive', 'into']);
    expect(await readdir(join(folder, 'into'))).toEqual(['programs']);
  });

  it('that is something else is refused', async () => {
    const archive = join(folder, 'archive');
    const release = releaseOf(supportedVersion('3.6.14'), target, OFFICIAL_BASE);
    for (const content of ['', '<html></html>', tarball([etcd]).subarray(0, 100)]) {
      await writeFile(archive, content);
      const into = await mkdtemp(join(folder, 'into-'));
      await expect(unpack(archive, release, target, into)).rejects.toMatchObject({
        code: 'ARCHIVE_UNUSABLE',
        data: { archive: release.archive },
      });
    }
  });
});

it('a .tar.gz whose etcd lies in dozens of folders is refused', async () => {
  const etcd = { name: `${'a/'.repeat(40)}etcd`, body: program(LINUX, '') };
  await expect(unpacked([etcd], LINUX)).rejects.toMatchObject({ code: 'ARCHIVE_UNUSABLE' });
});

it.each([
  ['.zip', MAC],
  ['.tar.gz', LINUX],
])('a %s with thousands of files is refused', async (_kind, target) => {
  const others = Array.from({ length: 3000 }, (_, at) => ({ name: `${at}`, body: Buffer.alloc(0) }));
  const unpacking = unpacked([{ name: 'etcd', body: program(target, '') }, ...others], target);
  await expect(unpacking).rejects.toMatchObject({ value: { data: { reason: { kind: 'too-many' } } } });
});

it('a .tar.gz with thousands of empty extended headers is refused', async () => {
  const others = Array<ArchiveEntry>(10_000).fill({ name: 'x', body: Buffer.alloc(0), kind: 'pax' });
  const unpacking = unpacked([...others, { name: 'etcd', body: program(LINUX, '') }], LINUX);
  await expect(unpacking).rejects.toMatchObject({ value: { data: { reason: { kind: 'too-many' } } } });
});

it('a .zip with megabytes of names is refused', async () => {
  const others = Array.from({ length: 20 }, (_, at) => ({
    name: `${at}`.padEnd(60_000, 'a'),
    body: Buffer.alloc(0),
  }));
  const unpacking = unpacked([{ name: 'etcd', body: program(MAC, '') }, ...others], MAC);
  await expect(unpacking).rejects.toMatchObject({ value: { data: { reason: { kind: 'too-large' } } } });
});

it('a .tar.gz of only zeros has no etcd', async () => {
  const archive = join(folder, 'zeros');
  await writeFile(archive, gzipSync(Buffer.alloc(2 ** 24), { level: 9 }));
  const release = releaseOf(supportedVersion('3.6.14'), LINUX, OFFICIAL_BASE);
  await expect(unpack(archive, release, LINUX, folder)).rejects.toMatchObject({
    data: { reason: { kind: 'no-etcd' } },
  });
});

it('a .zip whose program is nearly all zeros is refused', async () => {
  const archive = join(folder, 'bomb');
  const body = Buffer.concat([program(MAC, ''), Buffer.alloc(2 ** 24)]);
  await writeFile(archive, zipball([{ name: 'etcd', body }], 9));
  const release = releaseOf(supportedVersion('3.6.14'), MAC, OFFICIAL_BASE);
  await expect(unpack(archive, release, MAC, folder)).rejects.toMatchObject({
    data: { reason: { kind: 'too-large' } },
  });
});

it('a .tar.gz with a file of 3 GB of zeros is refused long before its end', async () => {
  const archive = join(folder, 'large');
  const header = tarHeader({ name: 'etcd-v3.6.14/README.md', body: Buffer.alloc(0) }, 3 * 2 ** 30);
  // The archive ends after 16 MiB, so unpacking all of it would fail for another reason.
  await writeFile(archive, gzipSync(Buffer.concat([header, Buffer.alloc(2 ** 24)])));
  const release = releaseOf(supportedVersion('3.6.14'), LINUX, OFFICIAL_BASE);
  await expect(unpack(archive, release, LINUX, folder)).rejects.toMatchObject({
    code: 'ARCHIVE_UNUSABLE',
    data: { reason: { kind: 'too-large', name: 'README.md' } },
  });
});

describe('a .tar.gz', () => {
  const etcd = { name: 'etcd', body: program(LINUX, '') };
  async function unpackBytes(...parts: readonly Buffer[]): Promise<void> {
    const archive = join(folder, 'archive');
    await writeFile(archive, Buffer.concat(parts));
    await unpack(archive, releaseOf(supportedVersion('3.6.14'), LINUX, OFFICIAL_BASE), LINUX, folder);
  }

  it('that is packed twice is refused, since the second layer would have no limit', async () => {
    const inner = tarball([etcd, { name: 'README.md', body: randomBytes(100_000) }]);
    await expect(unpackBytes(gzipSync(inner))).rejects.toMatchObject({ code: 'ARCHIVE_UNUSABLE' });
  });

  it('with many megabytes behind its end does not collect them', async () => {
    const more = gzipSync(Buffer.concat([randomBytes(20_000), Buffer.alloc(1e6)]));
    await unpackBytes(tarball([etcd]), ...Array<Buffer>(scaled(20, 200)).fill(more));
    expect(await readdir(folder)).toContain('etcd');
  });
});

describe('a .tar.gz with odd entries', () => {
  const etcd = { name: 'etcd', body: program(LINUX, '') };
  /** A record of pax begins with its own length. */
  const pax = (record: string): ArchiveEntry => {
    const length = record.length + 2 + String(record.length).length;
    return { name: 'pax', kind: 'pax', body: Buffer.from(`${length} ${record}\n`) };
  };

  it.each<[string, ArchiveEntry[]]>([
    [
      'a null byte in a name',
      [{ name: 'name', kind: 'long-name', body: Buffer.from('a\0\nb\0c/etcd') }, etcd],
    ],
    ['a folder with the name of its etcd', [etcd, { ...etcd, name: 'etcd/etcdctl' }]],
    ['a name that is too long', [pax(`path=${'a'.repeat(9000)}/etcd`), etcd]],
    ['a long name that leads out', [pax(`path=../${'a'.repeat(9000)}/etcd`), etcd]],
  ])('is refused as unusable, with a short reason, when it has %s', async (_, entries) => {
    const failure = await unpacked(entries, LINUX).catch((error: unknown) => error);
    expect(failure).toMatchObject({ code: 'ARCHIVE_UNUSABLE' });
    expect(JSON.stringify(failure).length).toBeLessThan(2000);
  });

  it('is unpacked whatever time its files claim', async () => {
    expect(await unpacked([pax('mtime=99999999999999999999'), etcd], LINUX)).toEqual(['etcd']);
  });
});

it('a tar with megabytes of extended headers is refused', async () => {
  const header: ArchiveEntry = { name: 'header', kind: 'pax', body: Buffer.alloc(100_000, '\n') };
  const entries = [...Array<ArchiveEntry>(20).fill(header), { name: 'etcd', body: program(LINUX, '') }];
  await expect(unpacked(entries, LINUX)).rejects.toMatchObject({ data: { reason: { kind: 'too-large' } } });
});

it('a program with a very long path is refused before the library works on that path', async () => {
  const record = ` path=${'\u0301\u0316'.repeat(1000)}/etcd\n`;
  const body = Buffer.from(`${Buffer.byteLength(record) + 4}${record}`);
  const entries: ArchiveEntry[] = [
    { name: 'header', kind: 'pax', body },
    { name: 'etcd', body: program(LINUX, '') },
  ];
  await expect(unpacked(entries, LINUX)).rejects.toMatchObject({
    data: { reason: { kind: 'too-large', name: 'etcd' } },
  });
});

it.runIf(process.platform === 'linux')('an archive that is refused halfway leaves no file open', async () => {
  const archive = join(folder, 'archive');
  await writeFile(archive, tarball([{ name: 'x/etcd', body: randomBytes(4e6) }]).subarray(0, 2e6));
  const release = releaseOf(supportedVersion('3.6.14'), LINUX, OFFICIAL_BASE);
  await expect(unpack(archive, release, LINUX, folder)).rejects.toMatchObject({ code: 'ARCHIVE_UNUSABLE' });
  const target = (descriptor: string) => readlink(`/proc/self/fd/${descriptor}`).catch(() => '');
  const open = async () => (await Promise.all((await readdir('/proc/self/fd')).map(target))).join();
  await expect.poll(open).not.toContain(folder);
});

it('a file in a tar is refused when its header has a link path, on which the library would hang', async () => {
  const header: ArchiveEntry = { name: 'PaxHeader', kind: 'pax', body: Buffer.from('14 linkpath=a\n') };
  await expect(unpacked([header, { name: 'a/etcd', body: program(LINUX, '') }], LINUX)).rejects.toMatchObject(
    {
      data: { reason: { kind: 'no-file', name: 'etcd' } },
    },
  );
});

it.skipIf(process.platform === 'win32')('Cancel ends an archive that unpacks to nothing', async () => {
  const archive = join(folder, 'archive');
  execFileSync('mkfifo', [archive]);
  const cancel = new AbortController();
  const emptyBlocks = Buffer.alloc(100_000, '000000ffff', 'hex');
  function* endless() {
    yield gzipSync('').subarray(0, 10);
    for (let pieces = 0; ; pieces++) {
      if (pieces === 10) cancel.abort();
      yield emptyBlocks;
    }
  }
  const release = releaseOf(supportedVersion('3.6.14'), LINUX, OFFICIAL_BASE);
  await Promise.all([
    expect(unpack(archive, release, LINUX, folder, cancel.signal)).rejects.toMatchObject({
      code: 'CANCELLED',
    }),
    expect(writeFile(archive, endless())).rejects.toMatchObject({ code: 'EPIPE' }),
  ]);
});
