import { shown } from '@shared/visible-text';
import { FitAddon } from '@xterm/addon-fit';
import { SearchAddon } from '@xterm/addon-search';
import { Unicode11Addon } from '@xterm/addon-unicode11';
import { WebLinksAddon } from '@xterm/addon-web-links';
import { WebglAddon } from '@xterm/addon-webgl';
import { type IDisposable, Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { watch } from 'vue';
import { fitsLine } from '../../navigation/terminal-line';
import { copyText } from '../../ui/clipboard';
import { scale } from '../../ui/scale';
import { limitAnnouncements } from './limits/announcements';
import { allText } from './all-text';
import { keyAction } from './keys';
import { onTheme } from '../../ui/on-theme';
import { fontFamily, hitColours, themeOf } from './look';
import { isWebLink } from './links';
import type { OutputSink } from './output';
import { searchByRows } from './limits/search-by-rows';
import { limitWords } from './limits/words';

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

/** Pasted text that the terminal gets only when `send` is called. */
export interface HeldPaste {
  /** `lines`: it has a line break, which may count as Enter. `long`: the terminal may cut it. */
  readonly risk: 'lines' | 'long';
  readonly text: string;
  readonly send: () => void;
}

export interface ScreenEvents {
  /** Bytes the user typed or pasted. */
  typed(data: Uint8Array): void;
  resized(size: ScreenSize): void;
  /** The title the shell gives itself. */
  titled(title: string): void;
  /** The user wants to move the focus elsewhere. */
  left(): void;
  /** The user wants to search. */
  search(): void;
  /** The user clicked a web link whose text may be anything. */
  follow(uri: string): void;
  /** The user pasted a text that may run at once, or be cut. */
  held(paste: HeldPaste): void;
  found(result: { index: number; count: number }): void;
}

export interface ScreenText {
  /** Its accessible name. */
  readonly label: string;
  /** The text shown in place of dropped output. */
  readonly missed: (bytes: number) => string;
}

/** Px. */
const FONT_SIZE = 12;
/** Lines of scrollback. */
const LINES = 10_000;
/**
 * What xterm may answer while it takes up to 64 KiB of output: an editor that starts asks for less than 20 things. A value full of
 * questions would have megabytes of answers typed into the shell.
 */
const MAX_ANSWERS = 50;
const PASTE_START = '\u001b[200~';

/**
 * The visible side of a terminal. It lives as long as its shell's tab, in an element of its own that moves
 * into whichever panel shows it, so output, selection and scroll position are kept.
 */
export class Screen implements OutputSink {
  readonly #element = document.createElement('div');
  readonly #terminal: Terminal;
  readonly #fit = new FitAddon();
  readonly #search = new SearchAddon({ highlightLimit: 1000 });
  readonly #events: ScreenEvents;
  readonly #text: ScreenText;
  readonly #ends: (() => void)[] = [];
  /** How much xterm may still answer to the output that it takes; there is no limit while it takes none and only the user types. */
  #answersLeft = Infinity;
  #gpu: IDisposable | null = null;
  #shown: ResizeObserver | null = null;

  /** ConPTY wraps lines and repaints after a resize in its own way, which depends on `windowsBuild`. */
  constructor(text: ScreenText, events: ScreenEvents, windowsBuild?: number) {
    this.#text = text;
    this.#events = events;
    // Xterm draws and takes the pointer in px of the window, so its font has the size of the interface, and nothing else.
    this.#element.className = 'h-full [zoom:calc(1/var(--scale))]';
    this.#terminal = new Terminal({
      allowProposedApi: true,
      cursorBlink: !matchMedia('(prefers-reduced-motion: reduce)').matches,
      fontFamily: fontFamily(),
      fontSize: FONT_SIZE * scale.value,
      lineHeight: 1.2,
      linkHandler: {
        activate: (_event, uri) => this.#follow(uri),
        hover: (_event, uri) => (this.#element.title = String(shown(uri))),
        leave: () => (this.#element.title = ''),
      },
      // Xterm logs each byte that it cannot parse, which took up to a minute for 100 kB.
      logLevel: 'off',
      minimumContrastRatio: 4.5,
      scrollback: LINES,
      theme: themeOf(),
      windowsPty: windowsBuild === undefined ? {} : { backend: 'conpty', buildNumber: windowsBuild },
    });
    // Xterm's own widths are those of Unicode 6, so emoji would overlap what follows them.
    this.#terminal.loadAddon(new Unicode11Addon());
    this.#terminal.unicode.activeVersion = '11';
    this.#terminal.loadAddon(this.#fit);
    this.#terminal.loadAddon(this.#search);
    searchByRows(this.#terminal, this.#search);
    this.#terminal.loadAddon(new WebLinksAddon((_event, uri) => this.#follow(uri)));
    limitAnnouncements(this.#terminal);
    this.#listen();
    this.#ends.push(
      onTheme(() => (this.#terminal.options.theme = themeOf())),
      watch(scale, () => {
        this.#terminal.options.fontSize = FONT_SIZE * scale.value;
        if (this.#element.isConnected) this.#fit.fit();
      }),
    );
  }

  get size(): ScreenSize {
    return { columns: this.#terminal.cols, rows: this.#terminal.rows };
  }

  /** Shows it in `host`, which must have a size, until `hide`. */
  mount(host: HTMLElement): void {
    host.append(this.#element);
    if (this.#terminal.element) this.#terminal.refresh(0, this.#terminal.rows - 1);
    else this.#open();
    this.#useGpu();
    this.#fit.fit();
    this.#shown = new ResizeObserver(() => this.#fit.fit());
    this.#shown.observe(host);
  }

  /** Keeps reading, but shows nothing. */
  hide(): void {
    this.#shown?.disconnect();
    this.#gpu?.dispose();
    this.#gpu = null;
    this.#element.remove();
  }

  focus(): void {
    this.#terminal.focus();
  }

  async show(data: Uint8Array, past: boolean): Promise<void> {
    // The queries in old output are not answered again.
    this.#answersLeft = past ? 0 : MAX_ANSWERS;
    await new Promise<void>((resolve) => this.#terminal.write(data, resolve));
    this.#answersLeft = Infinity;
  }

  missed(bytes: number): void {
    this.#terminal.reset();
    this.#terminal.write(`\u001b[2m${this.#text.missed(bytes)}\u001b[0m\r\n`);
  }

  /** All output that is kept. */
  get text(): string {
    return allText(this.#terminal.buffer.active);
  }

  /** Highlights matches, and moves to the next or previous one. */
  find(text: string, direction: 'next' | 'previous', incremental: boolean): void {
    const decorations = hitColours();
    if (text === '') this.endFind();
    else if (direction === 'next') this.#search.findNext(text, { decorations, incremental });
    else this.#search.findPrevious(text, { decorations });
  }

  endFind(): void {
    this.#search.clearDecorations();
    this.#terminal.clearSelection();
    this.#events.found({ index: -1, count: 0 });
  }

  /** Also puts the visible output into the page as text, which screen readers need, at some cost. */
  set readable(on: boolean) {
    this.#terminal.options.screenReaderMode = on;
  }

  dispose(): void {
    this.hide();
    for (const end of this.#ends) end();
    this.#terminal.dispose();
  }

  #open(): void {
    this.#terminal.open(this.#element);
    limitWords(this.#terminal);
    this.#terminal.textarea?.setAttribute('aria-label', this.#text.label);
  }

  #follow(uri: string): void {
    if (isWebLink(uri)) this.#events.follow(uri);
  }

  #listen(): void {
    const encoder = new TextEncoder();
    let pressed = '';
    this.#terminal.onKey(({ key }) => (pressed = key));
    this.#terminal.onData((text) => {
      // Each of xterm's answers starts with ESC, and so do some keys and a bracketed paste.
      const isAnswer = text.startsWith('\u001b') && text !== pressed && !text.startsWith(PASTE_START);
      pressed = '';
      if (!isAnswer || this.#answersLeft-- > 0) this.#events.typed(encoder.encode(text));
    });
    // A printed value must not type a quote at the prompt, where it would turn a pasted key into a command. The answers to DECRQSS
    // have one. So do mouse reports in the old format, which is why nothing listens to `onBinary`.
    this.#terminal.parser.registerDcsHandler({ intermediates: '$', final: 'q' }, () => true);
    this.#terminal.onResize(() => this.#events.resized(this.size));
    this.#terminal.onTitleChange((title) => this.#events.titled(title));
    this.#search.onDidChangeResults(({ resultIndex, resultCount }) =>
      this.#events.found({ index: resultIndex, count: resultCount }),
    );
    this.#terminal.attachCustomKeyEventHandler((event) => this.#onKey(event));
    this.#element.addEventListener('paste', (event) => this.#paste(event), { capture: true });
  }

  /**
   * Pastes without control characters, which xterm would pass on. Shells run nothing that is pasted until Enter is pressed, but
   * an escape sequence in the text ends what counts as pasted. Without bracketed paste (while a command runs, in `sh`, in the bash
   * of macOS) every line break is Enter, so the user is asked first. Xterm's mode for it proves nothing: any output can set it.
   */
  #paste(event: ClipboardEvent): void {
    event.preventDefault();
    event.stopPropagation();
    const text = (event.clipboardData?.getData('text/plain') ?? '').replaceAll(/[^\P{Cc}\t\r\n]/gu, '');
    const send = () => this.#terminal.paste(text);
    if (/[\r\n]/.test(text)) this.#events.held({ risk: 'lines', text, send });
    else if (fitsLine(text)) send();
    else this.#events.held({ risk: 'long', text, send });
  }

  /** Returning false leaves a key to the page. */
  #onKey(event: KeyboardEvent): boolean {
    const action = keyAction(event, this.#terminal.hasSelection());
    if (action === null) return true;
    // Pasting is left to the browser, which alone may read the clipboard.
    if (action === 'paste') return false;
    event.preventDefault();
    if (event.type !== 'keydown') return false;
    if (action === 'copy') this.#copy();
    else if (action === 'leave') this.#events.left();
    else this.#events.search();
    return false;
  }

  /** Copies the selection; without one, the clipboard stays as it is. */
  #copy(): void {
    if (this.#terminal.hasSelection()) void copyText(this.#terminal.getSelection());
  }

  /** Draws with the GPU if there is one; otherwise, or when it is lost, with the DOM. */
  #useGpu(): void {
    try {
      const gpu = new WebglAddon();
      gpu.onContextLoss(() => gpu.dispose());
      this.#terminal.loadAddon(gpu);
      this.#gpu = gpu;
    } catch {
      this.#gpu = null;
    }
  }
}
