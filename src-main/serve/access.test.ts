import type { IncomingMessage } from 'node:http';
import { expect, it } from 'vitest';
import { Access } from './access';

it('a ticket is good for a minute, and no more once there is a later one', () => {
  let now = 0;
  const access = new Access({ address: '127.0.0.1', port: 4000 }, () => now);
  const first = access.makeTicket();
  const second = access.makeTicket();
  expect(access.admits(first)).toBe(false);
  now = 59_999;
  expect(access.admits(second)).toBe(true);
  expect(access.admits(second)).toBe(false);
  const third = access.makeTicket();
  now += 60_000;
  expect(access.admits(third)).toBe(false);
  expect(access.admits(access.token)).toBe(true);
});

it('the presenter gets the name of this start, and the audience the address', () => {
  const access = new Access({ address: '127.0.0.1', port: 4000, name: 'a.localhost' });
  expect(access.origin).toBe('http://a.localhost:4000');
  expect(access.audienceUrl).toMatch(/^http:\/\/127\.0\.0\.1:4000\//);
  const refusalOf = (host: string) => access.refusedHost({ headers: { host } } as IncomingMessage);
  expect(['a.localhost:4000', '127.0.0.1:4000', 'b.localhost:4000'].map(refusalOf)).toEqual([
    null,
    null,
    'foreign-host',
  ]);
});
