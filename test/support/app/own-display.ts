import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { afterAll } from 'vitest';
import { displayWrapper } from '../../../scripts/checks/needs.mjs';

/* Where there is no display, each test file gets its own. On a shared one, windows cover each other and share a clipboard. */

const [command, ...args] = await displayWrapper(100 * Number(process.env['VITEST_POOL_ID']));
if (command !== undefined) {
  // The display lasts until its input is closed, so it also ends when this process is killed.
  const script = 'echo "DISPLAY=$DISPLAY"; echo "XAUTHORITY=$XAUTHORITY"; cat';
  const display = spawn(command, [...args, 'sh', '-c', script], { stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(display, 'exit');
  for await (const line of createInterface(display.stdout)) {
    const [name = '', value] = line.split(/=(.*)/);
    process.env[name] = value;
    if (name === 'XAUTHORITY') break;
  }
  afterAll(async () => {
    display.stdin.end();
    await ended;
    // The next file may run in this process, and must not take another file's display of the same number.
    delete process.env['DISPLAY'];
  });
}
