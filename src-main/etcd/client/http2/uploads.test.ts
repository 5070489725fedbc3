import { PassThrough } from 'node:stream';
import type { ClientHttp2Session, ClientHttp2Stream } from 'node:http2';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { whileUploading } from './uploads';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }));
afterEach(() => void vi.useRealTimers());

it.each([
  { server: 'is silent', bytesPerSecond: 0, seconds: 30 },
  { server: 'keeps acknowledging', bytesPerSecond: 26, seconds: 75 },
])(
  '600 kB that went into the buffers at once are on their way for $seconds s when the server $server',
  ({ bytesPerSecond, seconds }) => {
    const socket = { bytesWritten: 0, bytesRead: 0 };
    const stream = new PassThrough() as unknown as ClientHttp2Stream;
    let lastAt = 0;
    whileUploading({ socket } as unknown as ClientHttp2Session, stream, () => (lastAt = performance.now()));
    const startedAt = performance.now();
    stream.write(new Uint8Array(600_000));
    socket.bytesWritten = 600_000;
    for (let second = 0; second < 200; second++) {
      socket.bytesRead += bytesPerSecond;
      vi.advanceTimersByTime(1000);
    }
    expect(Math.round((lastAt - startedAt) / 1000)).toBe(seconds);
  },
);
