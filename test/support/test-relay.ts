import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Disposable } from '../../src-main/base/lifecycle';
import { silentLog } from '../../src-main/base/log';
import { RelayKeeper } from '../../src-main/local/links/relay-keeper';
import type { ListenAddress, PortPlan, RuledLink } from '../../src-main/local/relay/protocol';
import type { TrafficReport } from '../../src-main/local/relay/traffic/report';
import { processesWith } from './app/leaks';
import { launcher } from './launcher';

/** The relay processes of the clusters below `folder`. */
export function relaysIn(folder: string): number[] {
  return processesWith(`relay.js ${folder}`).map(({ pid }) => pid);
}

/** A real relay process in front of servers that the caller runs. */
export class TestRelay {
  readonly folder = mkdtempSync(join(tmpdir(), 'quorate-test-relay-'));
  readonly #ports = new Map<number, PortPlan>();
  #rules: readonly RuledLink[] = [];
  readonly #keeper = new RelayKeeper(
    () => ({
      nodes: [...this.#ports.values()].map((port) => ({ pid: null, logFile: 'etcd.log', ports: [port] })),
      rules: this.#rules,
      isShared: false,
    }),
    { folder: this.folder, launcher, log: silentLog },
  );

  open(port: number, listens: ListenAddress, kind: PortPlan['kind'] = 'peer'): Promise<void> {
    this.#ports.set(port, { kind, port, listens });
    return this.#keeper.update();
  }

  close(port: number): Promise<void> {
    this.#ports.delete(port);
    return this.#keeper.update();
  }

  rule(rules: readonly RuledLink[]): Promise<void> {
    this.#rules = rules;
    return this.#keeper.update();
  }

  drop(one: number, other: number): Promise<void> {
    return this.#keeper.update({ kind: 'drop', between: [one, other] });
  }

  followTraffic(listener: (report: TrafficReport) => void): Disposable {
    return this.#keeper.followTraffic(listener);
  }

  async dispose(): Promise<void> {
    this.#ports.clear();
    await this.#keeper.dispose();
    rmSync(this.folder, { recursive: true });
  }
}
