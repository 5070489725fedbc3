import { execFile } from 'node:child_process';
import { constants, type ServerHttp2Stream } from 'node:http2';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { bundleEngine } from '../../support/engine-process';
import { LyingServer } from '../../support/etcd/lying-server';

/** Overwrites freed memory, so that using it shows at once: with glibc, and on macOS. */
const SCRIBBLE = {
  MALLOC_PERTURB_: '165',
  GLIBC_TUNABLES: 'glibc.malloc.tcache_count=0',
  MallocScribble: '1',
};

it('the process survives cancels while a server resets calls that are still being sent', async () => {
  const client = await bundleEngine(new URL('../../support/etcd/cancelling-client.ts', import.meta.url));
  onTestFinished(client.dispose);
  const server = await LyingServer.start([[KV.method.range, () => undefined]], (session) => {
    session.on('stream', (stream: ServerHttp2Stream) => stream.close(constants.NGHTTP2_CANCEL));
  });
  onTestFinished(() => server.stop());
  const { stdout } = await promisify(execFile)(process.execPath, [client.file, server.endpoint], {
    env: { ...process.env, ...SCRIBBLE },
    // The fault can also be an endless loop that fills the memory.
    timeout: 25_000,
    killSignal: 'SIGKILL',
  });
  expect(stdout).toBe('4000');
  expect(server.calls.get('Range')).toBeGreaterThanOrEqual(20);
});
