import { open } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { endianness } from 'node:os';

/** The two ends of an accepted connection. Both addresses are IPv4. */
export type Ends = Pick<Socket, 'localAddress' | 'localPort' | 'remoteAddress' | 'remotePort'>;

const ROOT = 0;
/** Linux lists sockets a page at a time, and can skip a row when others close meanwhile. */
const TRIES = 3;

/** A table of sockets in /proc. Connections that arrive together share a read, which takes a few milliseconds. */
class SocketTable {
  /** Each read gives one page. `readFile` would allocate 64 KiB for each. */
  readonly #page = Buffer.alloc(4096);
  #reading: Promise<unknown> = Promise.resolve();
  #next: Promise<string> | null = null;

  constructor(readonly file: string) {}

  /** The text from a read that begins after this call; empty on a system without that table. */
  read(): Promise<string> {
    this.#next ??= this.#reading.then(() => {
      this.#next = null;
      const text = this.#readAll().catch(() => '');
      this.#reading = text;
      return text;
    });
    return this.#next;
  }

  async #readAll(): Promise<string> {
    const handle = await open(this.file);
    try {
      for (let text = ''; ;) {
        const { bytesRead } = await handle.read(this.#page);
        if (bytesRead === 0) return text;
        text += this.#page.toString('latin1', 0, bytesRead);
      }
    } finally {
      await handle.close();
    }
  }
}

/** Java and others reach 127.0.0.1 through IPv6 sockets, which have their own table. */
const TABLES = [new SocketTable('/proc/net/tcp'), new SocketTable('/proc/net/tcp6')];

/** The socket at the other end of a connection. */
interface OtherEnd {
  readonly user: number;
  readonly inode: string;
}

/** It is still known after the connection has closed. */
const otherEnds = new WeakMap<Ends, OtherEnd>();

/** Whether this process's user or root has the other end of a connection. Only Linux tells, so it is true elsewhere. */
export async function isFromUserOrRoot(ends: Ends): Promise<boolean> {
  if (process.platform !== 'linux') return true;
  const end = await otherEndOf(ends);
  return end !== null && (end.user === ROOT || end.user === process.geteuid?.());
}

/** Null when Linux does not list it. */
export async function otherEndOf(ends: Ends): Promise<OtherEnd | null> {
  const known = otherEnds.get(ends);
  // A socket that was reset has no address.
  if (known || ends.remotePort === undefined) return known ?? null;
  for (let tried = 0; tried < TRIES; tried++) {
    for (const table of TABLES) {
      const end = otherEndIn(await table.read(), ends);
      if (!end) continue;
      otherEnds.set(ends, end);
      return end;
    }
  }
  return null;
}

/**
 * The other end of a connection, from `/proc/net/tcp` or `tcp6`; see proc(5). Null when it is not listed, or was closed: the
 * row of a closed socket has no inode, and names root.
 */
export function otherEndIn(table: string, ends: Ends): OtherEnd | null {
  const from = endPattern(ends.remoteAddress, ends.remotePort);
  const to = endPattern(ends.localAddress, ends.localPort);
  const row = new RegExp(`: ${from} ${to} (?:\\S+ +){4}(\\d+) +\\d+ ([1-9]\\d*)`);
  const [, user, inode] = row.exec(table) ?? [];
  return inode === undefined ? null : { user: Number(user), inode };
}

/** Matches an end as either table writes it. */
function endPattern(address = '', port = 0): string {
  const mapped = `${'0'.repeat(16)}${word([0, 0, 255, 255])}`;
  return `(?:${mapped})?${word(address.split('.').map(Number))}:${hex(port, 4)}`;
}

/** The tables have four bytes of an address as one number of this machine. */
function word(bytes: readonly number[]): string {
  return (endianness() === 'LE' ? bytes.toReversed() : bytes).map((byte) => hex(byte, 2)).join('');
}

function hex(number: number, digits: number): string {
  return number.toString(16).toUpperCase().padStart(digits, '0');
}
