import { describe, expect, it } from 'vitest';
import { marksOf, moved, zoomed } from './domain';

const at = (text: string) => new Date(text).getTime() * 1000;

describe('the part of time that is shown', () => {
  it('keeps the time under the pointer when it is zoomed', () => {
    expect(zoomed({ from: 0, to: 1000 }, 2, 0.25)).toEqual({ from: 125, to: 625 });
    expect(zoomed({ from: 125, to: 625 }, 0.5, 0.25)).toEqual({ from: 0, to: 1000 });
  });

  it('is never shorter than etcd can tell times apart, nor longer than a week', () => {
    const shortest = zoomed({ from: 0, to: 200 }, 1000);
    expect(shortest.to - shortest.from).toBe(100);
    const longest = zoomed({ from: 0, to: 1e12 }, 0.001);
    expect(longest.to - longest.from).toBe(7 * 24 * 3600 * 1e6);
  });

  it('moves by a share of its length', () => {
    expect(moved({ from: 100, to: 200 }, -0.5)).toEqual({ from: 50, to: 150 });
  });
});

describe('the marks of the axis', () => {
  it('stand at round times of the user’s clock, with as many digits as are needed', () => {
    const minute = { from: at('2026-12-21T14:03:07'), to: at('2026-12-21T14:04:07') };
    expect(marksOf(minute, 6).map(({ text }) => text)).toEqual([
      '14:03:10',
      '14:03:20',
      '14:03:30',
      '14:03:40',
      '14:03:50',
      '14:04:00',
    ]);
    const start = at('2026-12-21T14:03:07');
    expect(marksOf({ from: start, to: start + 2000 }, 3).map(({ text }) => text)).toEqual([
      '14:03:07.000',
      '14:03:07.001',
      '14:03:07.002',
    ]);
    expect(marksOf({ from: start, to: start + 20 }, 4).map(({ text }) => text)[1]).toBe('14:03:07.000005');
    const day = { from: at('2026-12-21T00:00:00'), to: at('2026-12-21T23:59:00') };
    expect(marksOf(day, 4).map(({ text }) => text)).toEqual(['Dec 21', '06:00', '12:00', '18:00']);
  });

  it('name the days when several are shown', () => {
    const days = { from: at('2026-12-21T09:00:00'), to: at('2026-12-24T09:00:00') };
    expect(marksOf(days, 3).map(({ text }) => text)).toEqual(['Dec 22', 'Dec 23', 'Dec 24']);
  });

  it('are never more than there is room for', () => {
    for (let length = 100; length < 6e11; length *= 1.7)
      for (const max of [1, 3, 8]) {
        const marks = marksOf({ from: start0, to: start0 + length }, max);
        expect(marks.length).toBeLessThanOrEqual(max + 1);
      }
  });
});

const start0 = at('2026-12-21T03:04:05.678');
