import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { displayProblem, x11 } from './display.mjs';

describe('a display', () => {
  it('is missing when no variable names one', async () => {
    expect(await displayProblem({}, 'linux')).toBe('none');
  });
  it('must answer: a variable outlives its display easily', async () => {
    expect(await displayProblem({ DISPLAY: 'localhost:59400' }, 'linux')).toBe('silent');
    expect(await displayProblem({ WAYLAND_DISPLAY: join(import.meta.dirname, 'wayland-0') }, 'linux')).toBe(
      'silent',
    );
  });
  it('is always there on macOS and Windows', async () => {
    expect(await displayProblem({}, 'darwin')).toBeNull();
  });
  it.each([
    [':0', [{ path: '/tmp/.X11-unix/X0' }, { path: '\0/tmp/.X11-unix/X0' }]],
    ['localhost:10.0', [{ host: 'localhost', port: 6010 }]],
    [undefined, []],
    ['nonsense', []],
  ])('%s is found where it listens', (display, targets) => {
    expect(x11(display)).toEqual(targets);
  });
});
