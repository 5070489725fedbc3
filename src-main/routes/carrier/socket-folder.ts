import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileFailure } from '../../base/files/file-failure';
import type { Disposable } from '../../base/lifecycle';

/** A longer temporary folder, such as that of macOS, leaves no room for a host's name in a socket's path. */
const MAX_PARENT_BYTES = 32;

const made = new Set<string>();

function remove(folder: string): void {
  made.delete(folder);
  rmSync(folder, { recursive: true, force: true });
}

process.once('exit', () => made.forEach(remove));

/** A folder for sockets that only this user can open. It is made at its first use. */
export class SocketFolder implements Disposable {
  #path: string | null = null;

  /** The path of a socket in it. Fails as `fileFailure` says. */
  pathOf(name: string): string {
    const parent = Buffer.byteLength(tmpdir()) <= MAX_PARENT_BYTES ? tmpdir() : '/tmp';
    try {
      this.#path ??= mkdtempSync(join(parent, 'quorate-'));
    } catch (error) {
      throw fileFailure(error, parent, 'create');
    }
    made.add(this.#path);
    return join(this.#path, name);
  }

  dispose(): void {
    if (this.#path !== null) remove(this.#path);
  }
}
