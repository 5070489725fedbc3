import type { ChildProcess } from 'node:child_process';
import type { Belief, ClientAction, PlayClient } from '@shared/contract/playground';
import { errorText } from '../../base/failure';
import type { Log } from '../../base/log';
import type { Launcher } from '../../base/programs/launcher';
import type { ClientOrder, FromClient, ToClient } from '../client/protocol';

const AT_FIRST: Belief = {
  phase: 'connecting',
  isInTouch: false,
  refusal: null,
  lease: null,
  key: null,
  revision: null,
  says: '',
  known: 0,
  answered: 0,
  failed: 0,
  stalledMs: 0,
};

const conditionAfter: Partial<Record<ClientAction, PlayClient['condition']>> = {
  pause: 'paused',
  resume: 'running',
  'cut-off': 'cut-off',
  reconnect: 'running',
  stop: 'stopping',
  kill: 'killed',
};

interface Needs {
  readonly launcher: Launcher;
  readonly log: Log;
  readonly hear: (message: FromClient) => void;
}

/** One client of a playground, from the start of its process to the end. */
export class ClientProcess {
  condition: PlayClient['condition'] = 'running';
  belief = AT_FIRST;
  pid: number | null;
  /** Whether it has read the resource and not written it yet. */
  isAtWork = false;
  /** Never rejects. */
  readonly ended: Promise<void>;
  readonly #child: ChildProcess;
  /** Delivers a write that crossed the order to pause. That write stays on its way until the pause ends. */
  #deliverLate: (() => void) | null = null;

  constructor(
    readonly order: ClientOrder,
    { launcher, log, hear }: Needs,
  ) {
    const child = launcher.process('playground', {
      args: [order.name],
      stdio: ['pipe', 'ignore', 'pipe', 'ipc'],
    });
    this.#child = child;
    this.pid = child.pid ?? null;
    const note = (what: unknown) =>
      log.warn('a client of a playground has trouble', { client: order.name, reason: errorText(what) });
    child.on('error', note).stdin?.on('error', note);
    child.stderr?.on('data', note);
    child.on('message', (message: FromClient) => {
      if (message.kind === 'belief') this.belief = { ...this.belief, ...message.belief };
      else if (message.kind !== 'event') this.isAtWork = message.kind === 'read';
      if (message.kind === 'write' && this.condition === 'paused') this.#deliverLate = () => hear(message);
      else hear(message);
    });
    this.ended = new Promise((resolve) =>
      child.once('close', () => {
        this.pid = null;
        if (this.condition !== 'killed')
          this.condition = this.condition === 'stopping' ? 'stopped' : 'crashed';
        resolve();
      }),
    );
    this.send(order);
  }

  send(message: ClientOrder | ToClient): void {
    if (this.#child.connected) this.#child.send(message);
  }

  act(action: Exclude<ClientAction, 'start' | 'remove'>): void {
    this.condition = conditionAfter[action] ?? this.condition;
    if (action === 'kill') this.#child.kill('SIGKILL');
    else if (action === 'resume') this.#resume();
    else this.send({ kind: action });
  }

  #resume(): void {
    this.#child.stdin?.write('.');
    // The journal tells of the end of the pause first.
    if (this.#deliverLate) queueMicrotask(this.#deliverLate);
    this.#deliverLate = null;
  }
}
