import { COUNTERSIGN_ITEM, greetingOf } from '@shared/session-key';
import { announcementOf, MAX_MESSAGE_BYTES } from '@shared/socket';
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { EngineConnection } from './connection';
import { failureOf } from './failure';
import { sampleInfo } from './fake-engine.fixture';
import { connect } from './transport';

const { sent, sockets } = vi.hoisted(() => {
  const messages: unknown[] = [];
  const made: EventTarget[] = [];
  /** A socket that is greeted as soon as someone listens to it, and never gets an answer. */
  class FakeSocket extends EventTarget {
    readonly readyState = 1;
    constructor() {
      super();
      made.push(this);
      setTimeout(() => this.dispatchEvent(new MessageEvent('message', { data: greetingOf('secret') })), 0);
    }
    send(message: unknown): void {
      messages.push(message);
    }
    close(): void {
      this.dispatchEvent(new Event('close'));
    }
  }
  vi.stubGlobal('WebSocket', FakeSocket);
  return { sent: messages, sockets: made };
});
afterAll(() => vi.unstubAllGlobals());
beforeEach(() => {
  sent.length = 0;
  localStorage.setItem(COUNTERSIGN_ITEM, 'secret');
});

async function put(bytes: number) {
  const transport = await connect();
  const closed = vi.fn();
  transport.onClose(closed);
  const call = Promise.resolve(
    transport.link.call(['keys', 'put'], { value: new Uint8Array(bytes) }, { context: {} }),
  ).catch((error: unknown) => failureOf(error));
  return { call, closed };
}

it('a value too large for the transport is refused before it is sent, and the transport stays up', async () => {
  const { call, closed } = await put(MAX_MESSAGE_BYTES * 0.75);
  const failure = await call;
  expect(failure).toMatchObject({ code: 'REQUEST_TOO_LARGE' });
  expect(sent).toEqual([]);
  expect(closed).not.toHaveBeenCalled();
});

it('any other value is sent, even above the default limit of etcd', async () => {
  await put(5 * 1024 * 1024);
  await vi.waitFor(() => expect(sent).toHaveLength(1));
});

const hear = (data: string) => sockets.at(-1)?.dispatchEvent(new MessageEvent('message', { data }));

describe('on a slow link', () => {
  function answerPing(): void {
    const { i } = JSON.parse(String(sent.at(-1))) as { i: string };
    hear(JSON.stringify({ i, p: { b: { json: { ...sampleInfo, now: Date.now() } } } }));
  }

  /** A connection whose first ping was answered, and no later one. */
  async function opened(): Promise<EngineConnection> {
    vi.useFakeTimers();
    const connection = new EngineConnection(connect);
    onTestFinished(() => {
      connection.dispose();
      vi.useRealTimers();
    });
    connection.start();
    await vi.advanceTimersByTimeAsync(10);
    answerPing();
    await connection.opened();
    return connection;
  }

  async function stateAfter(connection: EngineConnection, seconds: number) {
    await vi.advanceTimersByTimeAsync(seconds * 1000);
    return connection.state.value;
  }

  it('a transport that brings nothing is lost within eight seconds', async () => {
    expect(await stateAfter(await opened(), 8)).toBe('lost');
  });

  it('a long answer gets its time, and no more', async () => {
    const connection = await opened();
    hear(announcementOf(600_000));
    expect([await stateAfter(connection, 60), await stateAfter(connection, 10)]).toEqual(['open', 'lost']);
  });

  it('the transport counts as slow from a late ping until one is on time', async () => {
    const connection = await opened();
    hear(announcementOf(600_000));
    const seen = [connection.isSlow.value];
    for (const seconds of [10, 4]) {
      await stateAfter(connection, seconds);
      answerPing();
      await stateAfter(connection, 0.1);
      seen.push(connection.isSlow.value);
    }
    expect(seen).toEqual([false, true, false]);
  });

  it('a long request gets its time, and no more', async () => {
    const connection = await opened();
    connection.call(['keys', 'put'], 'x'.repeat(600_000), { context: {} }).catch(() => undefined);
    expect([await stateAfter(connection, 60), await stateAfter(connection, 15)]).toEqual(['open', 'lost']);
  });

  it('a ping waits behind many short answers', async () => {
    const connection = await opened();
    for (let count = 0; count < 20; count++) {
      hear('{"i":"ended","t":4}');
      expect(await stateAfter(connection, 2)).toBe('open');
    }
  });
});
