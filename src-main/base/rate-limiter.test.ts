import { describe, expect, it } from 'vitest';
import { RateLimiter } from './rate-limiter';

describe('an allowance', () => {
  it('lets what is saved go at once, then one in each interval', () => {
    let now = 0;
    const limiter = new RateLimiter(3, 50, () => now);
    expect([limiter.spend(), limiter.spend()]).toEqual([0, 0]);
    expect(limiter.spend()).toBe(50);
    now += 50;
    expect(limiter.spend()).toBe(50);
  });

  it('saves no more than a burst in a quiet time, however long', () => {
    let now = 0;
    const limiter = new RateLimiter(2, 50, () => now);
    now += 10_000;
    expect([limiter.spend(), limiter.spend()]).toEqual([0, 50]);
  });

  it('keeps to the average: what is waited for too short is owed', () => {
    let now = 0;
    const limiter = new RateLimiter(1, 50, () => now);
    expect(limiter.spend()).toBe(50);
    now += 20;
    expect(limiter.spend()).toBe(80);
  });
});
