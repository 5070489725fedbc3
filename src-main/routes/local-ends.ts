import type { Duplex } from 'node:stream';
import type { Address } from '@shared/contract/connections';
import { MAX_SOCKET_PATH_BYTES } from '../base/files/socket-path';
import type { Disposable } from '../base/lifecycle';
import { cancelled } from './carrier/carrier';
import { addressText } from './carrier/route';
import { SocketFolder } from './carrier/socket-folder';
import { LocalEnd } from './local-end';

type Dial = (target: Address, signal: AbortSignal) => Promise<Duplex>;

/** Private addresses on this machine, one for each target, whose connections lead to what `dial` opens. */
export class LocalEnds implements Disposable {
  readonly #dial: Dial;
  readonly #folder = new SocketFolder();
  readonly #ends = new Map<string, LocalEnd>();
  #isDisposed = false;

  constructor(dial: Dial) {
    this.#dial = dial;
  }

  /** See `OpenRoute.localEnd`. */
  async of(target: Address): Promise<Address> {
    if (this.#isDisposed) throw cancelled();
    const name = addressText(target);
    const end =
      this.#ends.get(name) ?? new LocalEnd(this.#socketPath(name), (signal) => this.#dial(target, signal));
    this.#ends.set(name, end);
    return end.address;
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true;
    await Promise.all([...this.#ends.values()].map((end) => end.dispose()));
    this.#folder.dispose();
  }

  #socketPath(name: string): string | null {
    if (process.platform === 'win32') return null;
    // Lower case only: on macOS, two names that differ in case would be one file.
    const named = /^[a-z\d_.:[\]-]+:\d+$/.test(name) ? this.#folder.pathOf(name) : null;
    const fits = named !== null && Buffer.byteLength(named) <= MAX_SOCKET_PATH_BYTES;
    return fits ? named : this.#folder.pathOf(String(this.#ends.size));
  }
}
