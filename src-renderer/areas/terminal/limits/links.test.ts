import { Terminal } from '@xterm/xterm';
import { expect, it } from 'vitest';
import { limitLinks } from './links';

const LINK = '\u001b]8;;https://etcd.io/\u0007';

it.each([
  ['links in one place', LINK.repeat(5000), 0],
  ['links of two lines', `${LINK}x\r\nx`.repeat(5000), 5000],
])('keeps the newest of thousands of %s', async (_, printed, line) => {
  const terminal = new Terminal({ allowProposedApi: true, scrollback: 10_000 });
  limitLinks(terminal);
  await new Promise<void>((resolve) => terminal.write(printed, resolve));
  expect(terminal.markers.length).toBeLessThanOrEqual(2000);
  expect(terminal.markers.at(-1)?.line).toBe(line);
  terminal.dispose();
});

it.each([LINK, LINK.replace(';;', ';id=1;')])('ends a link that is never closed: %j', async (link) => {
  const terminal = new Terminal({ allowProposedApi: true, scrollback: 10_000 });
  limitLinks(terminal);
  const print = (text: string) => new Promise<void>((resolve) => terminal.write(text, resolve));
  await print(`${LINK}older${link}${'\r\nx'.repeat(300)}`);
  expect(terminal.markers.map(({ line }) => line)).toEqual([0]);
  await print(`\r\n${link}newer`);
  expect(terminal.markers).toHaveLength(2);
  terminal.dispose();
});

it('shows the text of a link that is too long to open, without the link', async () => {
  const terminal = new Terminal({ allowProposedApi: true });
  limitLinks(terminal);
  const link = LINK.replace('etcd.io/', `etcd.io/${'a'.repeat(20_000)}`);
  await new Promise<void>((resolve) => terminal.write(`${link}text`, resolve));
  expect(terminal.markers).toHaveLength(0);
  expect(terminal.buffer.active.getLine(0)?.translateToString(true)).toBe('text');
  terminal.dispose();
});

it.each(['L', 'M', 'S', 'T'])(
  'keeps links through a few of CSI %s, and drops them in a flood',
  async (final) => {
    const terminal = new Terminal({ allowProposedApi: true, scrollback: 10_000 });
    limitLinks(terminal);
    const print = (text: string) => new Promise<void>((resolve) => terminal.write(text, resolve));
    const move = `\u001b[9${final}`;
    await print(`${LINK}x\u001b]8;;\u0007\r\n`.repeat(1000) + '\n'.repeat(50) + move.repeat(10));
    expect(terminal.markers).toHaveLength(1000);
    await print(move.repeat(500));
    expect(terminal.markers).toHaveLength(0);
    terminal.dispose();
  },
);

it('drops the links below a scroll region that keeps scrolling', async () => {
  const terminal = new Terminal({ allowProposedApi: true, scrollback: 10_000 });
  limitLinks(terminal);
  const print = (text: string) => new Promise<void>((resolve) => terminal.write(text, resolve));
  await print(
    `\u001b[999;1H${`${LINK}x\u001b]8;;\u0007\r`.repeat(1990)}\u001b[1;3r\u001b[3;1H${'\n'.repeat(100)}`,
  );
  expect(terminal.markers).toHaveLength(1990);
  await print('\n'.repeat(3000));
  expect(terminal.markers).toHaveLength(0);
  terminal.dispose();
});
