import type * as xterm from '@xterm/xterm';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { Screen } from './screen';

const copied = vi.hoisted(() => vi.fn(() => Promise.resolve(true)));
vi.mock('../../ui/clipboard', () => ({ copyText: copied }));
// A terminal that is never drawn has no selection.
vi.mock('./limits/words', () => ({ limitWords: vi.fn() }));
type Follow = (event: unknown, uri: string) => void;
const follow = vi.hoisted(() => vi.fn());
const typed = vi.hoisted(() => vi.fn());
const held = vi.hoisted(() => vi.fn());
const links = vi.hoisted((): { follow: Follow } => ({ follow: () => undefined }));
vi.mock('@xterm/addon-web-links', () => ({
  WebLinksAddon: class {
    constructor(follow: Follow) {
      links.follow = follow;
    }
    activate(): void {
      // There is no screen to look for links in.
    }
    dispose(): void {
      // Nothing was allocated.
    }
  },
}));
/** The terminal's key handler, which xterm calls when it is visible. */
type Press = (event: KeyboardEvent) => boolean;
const hidden = vi.hoisted((): { handler: xterm.ILinkHandler | null } => ({ handler: null }));
const keys = vi.hoisted((): { press: Press; selected: string } => ({ press: () => true, selected: '' }));
const made = vi.hoisted((): xterm.Terminal[] => []);
vi.mock('@xterm/xterm', async (original) => {
  const { Terminal } = await original<typeof xterm>();
  return {
    Terminal: class extends Terminal {
      constructor(options: xterm.ITerminalOptions) {
        super(options);
        made[0] = this;
        hidden.handler = options.linkHandler ?? null;
      }
      override attachCustomKeyEventHandler(handler: Press): void {
        keys.press = handler;
      }
      override open(): void {
        // There is no screen to draw on.
      }
      override paste(text: string): void {
        this.input(text);
      }
      override hasSelection(): boolean {
        return keys.selected !== '';
      }
      override getSelection(): string {
        return keys.selected;
      }
    },
  };
});

const nothing = () => undefined;
const text = { label: 'Terminal 1', missed: (bytes: number) => `${bytes} bytes` };
const events = {
  typed,
  resized: nothing,
  titled: nothing,
  left: nothing,
  search: nothing,
  held,
  found: nothing,
  follow,
};

let screen: Screen;
beforeEach(() => {
  vi.clearAllMocks();
  screen = new Screen(text, events);
});
afterEach(() => screen.dispose());

it('tells xterm of a shell on Windows, so that a resize loses no lines', () => {
  expect(made[0]?.options.windowsPty).toEqual({});
  const onWindows = new Screen(text, events, 19_045);
  onTestFinished(() => onWindows.dispose());
  expect(made[0]?.options.windowsPty).toEqual({ backend: 'conpty', buildNumber: 19_045 });
});

it('copies the selection, and leaves the clipboard alone when there is none', () => {
  const copy = () => {
    const press = new KeyboardEvent('keydown', { key: 'C', ctrlKey: true, shiftKey: true, cancelable: true });
    expect(keys.press(press)).toBe(false);
    expect(press.defaultPrevented).toBe(true);
  };
  keys.selected = '';
  copy();
  expect(copied).not.toHaveBeenCalled();
  keys.selected = 'some of it';
  copy();
  expect(copied).toHaveBeenCalledWith('some of it');
});

it('writes out the characters that would reorder a link’s tooltip', () => {
  const host = document.createElement('div');
  screen.mount(host);
  const at = { x: 1, y: 1 };
  hidden.handler?.hover?.(new MouseEvent('mousemove'), 'https://\u202eoi.dcte@evil.example/', {
    start: at,
    end: at,
  });
  expect(host.querySelector('[title]')?.getAttribute('title')).toBe('https://\\u202eoi.dcte@evil.example/');
});

it('gives all output as text', async () => {
  const long = 'x'.repeat(100);
  await screen.show(new TextEncoder().encode(`$ etcdctl get a\r\na\r\n${long}\r\n`), false);
  expect(screen.text).toBe(`$ etcdctl get a\na\n${long}`);
});

it('answers what a program asks, but not a value that is full of questions', async () => {
  const printed = (text: string) => screen.show(new TextEncoder().encode(text), false);
  await printed('\u001b[c\u001b[6n');
  expect(typed).toHaveBeenCalledTimes(2);
  await printed('\u001b[c'.repeat(10_000));
  expect(typed.mock.calls.length).toBeLessThan(100);
});

it('lets no printed value type a quote at the prompt', async () => {
  await screen.show(new TextEncoder().encode('\u001bP$q"q\u001b\\\u001bP$q"p\u001b\\'), false);
  expect(typed).not.toHaveBeenCalled();
});

it('offers to open web links, and no others', () => {
  const opened = vi.spyOn(window, 'open').mockReturnValue(null);
  for (const uri of [
    'http://127.0.0.1:2379/health',
    'https://etcd.io/',
    'file:///etc/passwd',
    'javascript:1',
  ])
    links.follow(null, uri);
  expect(opened).not.toHaveBeenCalled();
  expect(follow.mock.calls.flat()).toEqual(['http://127.0.0.1:2379/health', 'https://etcd.io/']);
  opened.mockRestore();
});

it('asks before a link opens that hides where it leads, and never opens one that leads elsewhere than the web', () => {
  const opened = vi.spyOn(window, 'open').mockReturnValue(null);
  const range = { start: { x: 1, y: 1 }, end: { x: 2, y: 1 } };
  for (const uri of ['https://evil.example/', 'file:///etc/passwd'])
    hidden.handler?.activate(new MouseEvent('click'), uri, range);
  expect(follow.mock.calls).toEqual([['https://evil.example/']]);
  expect(opened).not.toHaveBeenCalled();
  opened.mockRestore();
});

it('searches a long line without reading it again for each of its rows', async () => {
  const rows = 200;
  await screen.show(new TextEncoder().encode('x'.repeat(80 * rows)), false);
  const reads = made.map(({ buffer }) => vi.spyOn(buffer.active, 'getLine'));
  screen.find('not there', 'previous', true);
  expect(reads[0]?.mock.calls.length).toBeLessThan(20 * rows);
});

it('asks before a link opens whose text may be partly concealed', async () => {
  const opened = vi.spyOn(window, 'open').mockReturnValue(null);
  await screen.show(new TextEncoder().encode('https://etcd.io\u001b[8m.evil.example/\u001b[0m'), false);
  links.follow(null, 'https://etcd.io.evil.example/');
  expect(follow.mock.calls).toEqual([['https://etcd.io.evil.example/']]);
  expect(opened).not.toHaveBeenCalled();
  opened.mockRestore();
});

function paste(text: string): void {
  const host = document.createElement('div');
  screen.mount(host);
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  host.firstChild?.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
}

it('pastes a short line at once', () => {
  paste('etcdctl get a');
  expect(typed).toHaveBeenCalledWith(new TextEncoder().encode('etcdctl get a'));
  expect(held).not.toHaveBeenCalled();
});

it.each([
  ['lines', 'one\ntouch two\n'],
  ['long', `etcdctl get '${'中'.repeat(342)}'`],
])(
  'asks before a paste that may run (%s), even after a value claims that pasting is safe',
  async (risk, text) => {
    await screen.show(new TextEncoder().encode('\u001b[?2004h'), false);
    paste(text);
    expect(typed).not.toHaveBeenCalled();
    expect(held).toHaveBeenCalledWith(expect.objectContaining({ risk, text }));
  },
);

it('logs nothing for bytes that it cannot parse', async () => {
  const logged = vi.spyOn(console, 'error');
  onTestFinished(() => logged.mockRestore());
  await new Promise<void>((resolve) => made[0]?.write('\x7f\x1b[é', resolve));
  expect(logged).not.toHaveBeenCalled();
});

it('passes on what is typed or pasted while old output is shown, and answers none of its queries', async () => {
  const [encoder, input] = [new TextEncoder(), ['a', '\u001b[200~b\u001b[201~']];
  const showing = screen.show(encoder.encode('\u001b[c\u001b[6n'), true);
  for (const text of input) made[0]?.input(text);
  await showing;
  expect(typed.mock.calls).toEqual(input.map((text) => [encoder.encode(text)]));
});

it('breaks a long line for a screen reader, which is told only the first lines', async () => {
  let told = '';
  const core = Reflect.get(made[0] ?? {}, '_core') as { onA11yChar: xterm.IEvent<string> };
  core.onA11yChar((char) => (told += char));
  screen.readable = true;
  await screen.show(new TextEncoder().encode('x'.repeat(450)), false);
  expect(told.split('\n').map(({ length }) => length)).toEqual([200, 200, 50]);
});
