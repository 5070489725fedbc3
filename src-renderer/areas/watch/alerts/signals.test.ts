import { afterEach, expect, it, vi } from 'vitest';
import { notify } from './signals';

afterEach(() => vi.unstubAllGlobals());

it('a key cannot put a link or an image into a notification', () => {
  const bodies: unknown[] = [];
  vi.stubGlobal(
    'Notification',
    class extends EventTarget {
      static readonly permission = 'granted';

      constructor(_: string, { body }: NotificationOptions) {
        super();
        bodies.push(body);
      }
    },
  );
  notify('deploys', { body: '/<a href="https://x.example">a&b</a> was created', tag: 'a' }, () => undefined);
  expect(bodies).toEqual([String.raw`/\x3ca href="https://x.example">a\x26b\x3c/a> was created`]);
});
