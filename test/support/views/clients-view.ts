import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { cleanEnv } from '../etcd/clean-env';
import { etcdFolders } from '../etcd/etcd';
import { openArea } from './area';

/** A program that a test has connected. It ends when it is disposed of, or after five minutes. */
export interface ConnectedProgram {
  /** As the view names it. */
  readonly name: RegExp;
  dispose(): Promise<void>;
}

/** The Clients view of a running local cluster. */
export class ClientsView {
  #endpoints: readonly string[] = [];

  constructor(readonly page: Page) {}

  /** Opens it while no program is connected, and reads the endpoints that it tells. */
  async open(): Promise<void> {
    await openArea(this.page, 'Clients');
    this.#endpoints = (
      await this.page
        .getByRole('main')
        .getByText(/^http:/)
        .innerText()
    ).split(',');
  }

  etcdctl(...args: string[]): ConnectedProgram {
    const etcdctl = join(etcdFolders().at(-1)?.folder ?? '', 'etcdctl');
    return start(etcdctl, [`--endpoints=${this.#endpoints.join()}`, ...args]);
  }

  /** Runs a script with the first endpoint as its argument. */
  node(script: string): ConnectedProgram {
    return start(process.execPath, [script, ...this.#endpoints.slice(0, 1)]);
  }

  get table(): Locator {
    return this.page.getByRole('listbox', { name: 'Connected programs' });
  }

  get calls(): Locator {
    return this.page.getByRole('listbox', { name: 'Calls of the clients' }).getByRole('option');
  }

  row({ name }: ConnectedProgram): Locator {
    return this.table.getByRole('option', { name });
  }

  details({ name }: ConnectedProgram): Locator {
    return this.page.getByRole('region', { name });
  }
}

function start(program: string, args: readonly string[]): ConnectedProgram {
  const child = spawn(program, args, { env: cleanEnv(), stdio: 'ignore', timeout: 300_000 });
  const exited = once(child, 'exit');
  return {
    name: new RegExp(`\\(${child.pid}\\)`),
    async dispose() {
      child.kill('SIGKILL');
      await exited;
    },
  };
}
