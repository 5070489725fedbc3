import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { onPath } from '../../../src-cli/system/programs.mjs';

/** A home folder with a `kubectl` that needs no Kubernetes, and an `ssh` that reads this folder's `ssh-config` alone. */
export class StandIns {
  readonly folder = mkdtempSync(join(tmpdir(), 'home-'));
  /** For a route, or for the engine's process. It has no agent. */
  readonly environment = {
    ...process.env,
    HOME: this.folder,
    PATH: [this.folder, process.env['PATH']].join(delimiter),
    SSH_AUTH_SOCK: undefined,
  };

  constructor() {
    const script = resolve('test/support/routes/kubectl.cjs');
    this.#program('kubectl', `'${process.execPath}' '${script}' '${this.#file('kubectl.log')}'`);
    this.#program('ssh', `'${onPath(['ssh']) ?? 'ssh'}' -F '${this.#file('ssh-config')}'`);
    this.configureSsh([]);
  }

  /** Writes the configuration of its `ssh`, which knows only the hosts in this folder's `known_hosts`. */
  configureSsh(lines: readonly string[]): void {
    const own = [
      `UserKnownHostsFile ${this.#file('known_hosts')}`,
      'IdentityAgent none',
      'IdentitiesOnly yes',
    ];
    writeFileSync(this.#file('ssh-config'), [...own, ...lines, ''].join('\n'));
  }

  /** Each start of kubectl. It forwards to 127.0.0.1, and knows every pod but `missing`. */
  get kubectlRuns(): { pid: number; args: string[] }[] {
    const log = this.#file('kubectl.log');
    const lines = existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : [];
    return lines.map((line) => line.split(' ')).map(([pid, ...args]) => ({ pid: Number(pid), args }));
  }

  /** Makes the latest kubectl lose its pod. It then exits, or stays and forwards nothing, as older versions do. */
  dropKubectl(then: 'exits' | 'stays' = 'exits'): void {
    const run = this.kubectlRuns.at(-1);
    if (!run) throw new Error('kubectl has not run');
    process.kill(run.pid, then === 'exits' ? 'SIGHUP' : 'SIGUSR2');
  }

  dispose(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  #program(name: string, line: string): void {
    writeFileSync(this.#file(name), `#!/bin/sh\nexec ${line} "$@"\n`, { mode: 0o755 });
  }

  #file(name: string): string {
    return join(this.folder, name);
  }
}
