import { once } from 'node:events';
import { chown, mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { version } from '../../package.json';
import { Failure } from '../../src-main/base/failure';
import { openDataFolder } from '../../src-main/base/files/data-folder';
import { startupErrorText } from '../../src-main/base/host/startup-error';
import { LiveValue } from '../../src-main/base/live';
import { silentLog } from '../../src-main/base/log';
import { addressesIn, type ControlAddress, newAddress } from '../../src-main/control/address';
import { withEngine } from '../../src-main/control/client';
import { dial, dialHost } from '../../src-main/control/dial';
import { type ControlOptions, ControlServer } from '../../src-main/control/server';
import { takeDataFolder } from '../../src-main/hosting/take-folder';
import type { ServedRouter } from '../../src-main/areas';
import { implementer } from '../../src-main/rpc/implementer';
import { serveLive } from '../../src-main/rpc/streams';
import { kept } from '../support/for-test';
import { until } from '../support/until';

// The control socket alone, in front of a few procedures. background.test.ts has the real hosts.

const never = new AbortController().signal;
let dataFolder = '';
let isStreaming = false;

beforeEach(async () => {
  dataFolder = await mkdtemp(join(tmpdir(), 'quorate-control-'));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await rm(dataFolder, { recursive: true });
});

async function listening(host: Partial<ControlOptions['host']> = {}, address?: ControlAddress) {
  const { app } = implementer(silentLog);
  const stage = new LiveValue<{ cluster: string | null }>({ cluster: null });
  const procedures = {
    present: app.present.handler(({ input }) => void (stage.value = input)),
    stage: app.stage.handler(({ signal }) => {
      isStreaming = true;
      return serveLive(stage, signal, { dispose: () => void (isStreaming = false) });
    }),
    pickFile: app.pickFile.handler(() => Promise.reject(new Failure('TERMINAL_OFF', {}))),
  };
  const router = { app: procedures } as ServedRouter;
  const engine = Promise.resolve({ router, lookFirstIn: () => undefined });
  const server = kept(
    new ControlServer({ dataFolder, host: { kind: 'desktop', version, ...host }, engine }, address),
  );
  await server.listen();
  return server;
}

it('carries calls, long texts, failures and streams, and ends the streams with the command', async () => {
  await listening();
  const cluster = 'é\n\u2028😀'.repeat(100_000);
  await withEngine(
    async ({ app }) => {
      await app.present({ cluster });
      expect((await (await app.stage({})).next()).value).toEqual({ cluster });
      await expect(app.pickFile({ title: '' })).rejects.toMatchObject({ code: 'TERMINAL_OFF' });
      expect(isStreaming).toBe(true);
    },
    { dataFolder },
  );
  await until('the stream has ended', () => !isStreaming);
});

it.each(['a stream', 'a later call'])('%s says so when the window closes during a command', async (kind) => {
  const server = await listening();
  const command = withEngine(
    async ({ app }) => {
      const stream = await app.stage({});
      await stream.next();
      await server.dispose();
      if (kind === 'a stream') await stream.next();
      await stream.next().catch(() => app.present({ cluster: null }));
    },
    { dataFolder },
  );
  await expect(command).rejects.toThrow('Quorate was closed before the command was done.');
});

it('a command says what to do about a window of another version', async () => {
  await listening({ version: '0.0.1' });
  await expect(withEngine(() => Promise.resolve(), { dataFolder })).rejects.toThrow(
    `Quorate 0.0.1 is running (process ${process.pid}), but this command is version ${version}. Close it`,
  );
});

it('a command gives up on a host that never answers', async () => {
  const engine = new Promise<never>(() => undefined);
  await kept(new ControlServer({ dataFolder, host: { kind: 'serve', version }, engine })).listen();
  await expect(withEngine(() => Promise.resolve(), { dataFolder, waitMs: 50 })).rejects.toThrow(
    `Quorate does not answer for the data folder ${dataFolder}.`,
  );
});

it('a window says what to do about a command that does not end', async () => {
  kept(await openDataFolder(dataFolder, 'background'));
  const server = await listening({ kind: 'background' });
  const deadline = new AbortController();
  const refusal = takeDataFolder(dataFolder, 'desktop', deadline.signal).catch(startupErrorText);
  await until('the window waits', () => server.clients.value.includes('successor'));
  deadline.abort();
  expect(await refusal).toContain('A quorate command is still using the data folder');
  await until('the window waits no more', () => server.clients.value.length === 0);
});

describe('the socket', () => {
  it("is its user's alone, replaces that of a killed host, and goes with its own host", async () => {
    await writeFile(newAddress(dataFolder).file, '');
    const server = await listening();
    const addresses = await addressesIn(dataFolder);
    const found = await Promise.all(addresses.map(({ file }) => stat(file)));
    expect(found.map((each) => [each.isSocket(), each.mode & 0o777])).toEqual([[true, 0o600]]);
    await server.dispose();
    expect(await readdir(dataFolder)).toEqual([]);
  });

  it("is not dialled when it is another user's", async () => {
    const address = newAddress(dataFolder);
    await listening({}, address);
    const { uid, gid } = await stat(address.file);
    if (uid === 0) await chown(address.file, 65_534, gid);
    else vi.spyOn(process, 'getuid').mockReturnValue(uid + 1);
    expect(await dialHost(dataFolder, 'command', never)).toBeNull();
  });

  it.each(['no JSON', '{"role":"owner"}'])(
    'drops a client that says %s, and serves the next',
    async (line) => {
      const address = newAddress(dataFolder);
      await listening({}, address);
      const socket = connect(address.path).resume();
      socket.write(`${line}\n`);
      await once(socket, 'close');
      expect(socket.bytesRead).toBe(0);
      expect(await dialHost(dataFolder, 'command', never)).not.toBeNull();
    },
  );
});

describe('a pipe on Windows, with a socket standing in for it', () => {
  async function pipe() {
    const real = newAddress(dataFolder, 'win32');
    const address = { ...real, path: join(dataFolder, 'pipe') };
    return { real, address, server: await listening({}, address) };
  }

  it('is found by an empty file, and its own name tells no secret', async () => {
    const { real, address } = await pipe();
    expect(await addressesIn(dataFolder)).toEqual([real]);
    expect((await stat(real.file)).size).toBe(0);
    expect(real.path).toMatch(/^\\\\\.\\pipe\\quorate-[\da-f]{12}$/);
    expect((await dial(address, 'command', never))?.greeting.pid).toBe(process.pid);
  });

  it('admits no client without its key', async () => {
    const { address, server } = await pipe();
    expect(await dial({ ...address, key: '' }, 'command', never)).toBeNull();
    expect(server.clients.value).toEqual([]);
  });

  it('is not used when its host lacks the countersign', async () => {
    const { address } = await pipe();
    expect(await dial({ ...address, countersign: 'a'.repeat(32) }, 'command', never)).toBeNull();
  });
});
