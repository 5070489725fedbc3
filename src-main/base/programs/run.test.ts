import { expect, it } from 'vitest';
import { runProgram } from './run';

const STACK = '\n\ngoroutine 1 [running]:\nmain.main()\n\tgo.etcd.io/etcd/etcdutl/main.go:23 +0x13\n';

it.each([
  ['a warning\nError: no such file\n\n', 'Error: no such file'],
  [`a warning\npanic: invalid revision length: 62481${STACK}`, 'panic: invalid revision length: 62481'],
  [`unexpected fault address 0x7f\nfatal error: fault${STACK}`, 'fatal error: fault'],
  [
    `2026-12-28T18:09:21Z\tfatal\tbatch_tx.go:152\tfailed to find a bucket\t{}${STACK}`,
    'failed to find a bucket',
  ],
  [
    '{"level":"fatal","ts":1.5,"msg":"failed to unmarshal","stacktrace":"mvcc.restoreChunk"}\n',
    'failed to unmarshal',
  ],
])('a program that fails is quoted with its reason, and not with its stack: %j', async (written, detail) => {
  const script = `process.stderr.write(${JSON.stringify(written)}); process.exitCode = 2`;
  const options = { environment: {}, timeoutMs: 60_000, signal: new AbortController().signal };
  await expect(runProgram(process.execPath, ['-e', script], options)).rejects.toMatchObject({
    reason: { kind: 'ended', code: 2, detail },
  });
});
