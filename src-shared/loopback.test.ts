import { expect, it } from 'vitest';
import { isLoopback } from './loopback';

it.each(['localhost', 'LOCALHOST', '127.0.0.1', '127.255.249.10', '[::1]'])('%s is this machine', (host) => {
  expect(isLoopback(host)).toBe(true);
});

it.each(['127.example.com', '127.0.0.1.2', '127.0.0.256', 'localhost.example', '10.0.0.1', '[::2]'])(
  '%s can be another machine',
  (host) => {
    expect(isLoopback(host)).toBe(false);
  },
);
