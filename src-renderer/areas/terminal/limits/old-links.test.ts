import { Terminal } from '@xterm/xterm';
import { expect, it } from 'vitest';
import { forgetOldLinks } from './old-links';

const LINK = '\u001b]8;;https://etcd.io/\u0007';

it.each([
  ['links in one place', LINK.repeat(5000), 0],
  ['lines of one link', `${LINK}${'\r\nx'.repeat(5000)}`, 5000],
])('keeps the newest of thousands of %s', async (_, printed, line) => {
  const terminal = new Terminal({ allowProposedApi: true, scrollback: 10_000 });
  forgetOldLinks(terminal);
  await new Promise<void>((resolve) => terminal.write(printed, resolve));
  expect(terminal.markers.length).toBeLessThanOrEqual(2000);
  expect(terminal.markers.at(-1)?.line).toBe(line);
  terminal.dispose();
});
