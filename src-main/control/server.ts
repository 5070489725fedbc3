import { once } from 'node:events';
import { chmod, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { RPCHandler } from '@orpc/server/message-port';
import * as v from 'valibot';
import type { ServedRouter } from '../areas';
import { fileFailure } from '../base/files/file-failure';
import { PRIVATE_FILE } from '../base/files/modes';
import { withShortPath } from '../base/files/socket-path';
import type { HostCapabilities } from '../base/host/capabilities';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import { callContext } from '../rpc/open-streams';
import { wire } from '../rpc/wire';
import { addressesIn, type ControlAddress, newAddress } from './address';
import { type Greeting, type Hello, MessageSocket, type Role, ROLES } from './protocol';

interface ServedEngine {
  readonly router: ServedRouter;
  readonly lookFirstIn: (searchPath: string) => void;
}

export interface ControlOptions {
  /** A folder that this process has locked. */
  readonly dataFolder: string;
  readonly host: Pick<HostCapabilities, 'kind' | 'version'>;
  /** Clients wait for it. The host reports its failure. */
  readonly engine: Promise<ServedEngine>;
}

const hello: v.GenericSchema<Hello> = v.object({
  key: v.string(),
  role: v.picklist(ROLES),
  searchPath: v.string(),
});

/** Serves the contract to the commands of this user. */
export class ControlServer implements Disposable {
  readonly #options: ControlOptions;
  readonly #address: ControlAddress;
  readonly #server = createServer((socket) => void this.#serve(new MessageSocket(socket)));
  readonly #sockets = new Set<MessageSocket>();
  readonly #clients = new LiveValue<readonly Role[]>([]);
  #handler: RPCHandler<ReturnType<typeof callContext>['context']> | undefined;

  constructor(options: ControlOptions, address = newAddress(options.dataFolder)) {
    this.#options = options;
    this.#address = address;
  }

  /** The role of each client that is connected. */
  get clients(): Live<readonly Role[]> {
    return this.#clients;
  }

  /** Removes the addresses of earlier hosts, and listens. Fails as `fileFailure`. */
  async listen(): Promise<void> {
    const { file, path } = this.#address;
    try {
      for (const stale of await addressesIn(this.#options.dataFolder)) await rm(stale.file, { force: true });
      withShortPath(path, (short) => this.#server.listen(short));
      await once(this.#server, 'listening');
      await (file === path ? chmod(file, PRIVATE_FILE) : writeFile(file, '', { mode: PRIVATE_FILE }));
    } catch (error) {
      throw fileFailure(error, file, 'create');
    }
  }

  /** Disconnects every client at once. */
  async dispose(): Promise<void> {
    this.#server.close();
    for (const socket of this.#sockets) socket.close();
    // The next host removes a file that stays.
    await rm(this.#address.file).catch(() => undefined);
  }

  async #serve(socket: MessageSocket): Promise<void> {
    this.#sockets.add(socket);
    const first = await socket.next();
    if (v.is(hello, first) && first.key === this.#address.key) {
      this.#clients.value = [...this.#clients.value, first.role];
      this.#greet(socket, first).catch(() => socket.close());
      await socket.closed;
      this.#clients.value = this.#clients.value.toSpliced(this.#clients.value.indexOf(first.role), 1);
    }
    socket.close();
    this.#sockets.delete(socket);
  }

  async #greet(socket: MessageSocket, { role, searchPath }: Hello): Promise<void> {
    const { router, lookFirstIn } = await this.#options.engine;
    if (role === 'command') lookFirstIn(searchPath);
    this.#handler ??= new RPCHandler(router, wire);
    this.#handler.upgrade(socket, callContext({ delivery: socket }));
    const { kind, version } = this.#options.host;
    const { countersign } = this.#address;
    socket.postMessage(
      JSON.stringify({ countersign, host: kind, version, pid: process.pid } satisfies Greeting),
    );
  }
}
