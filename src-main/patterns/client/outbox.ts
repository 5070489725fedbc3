import { RateLimiter } from '../../base/rate-limiter';
import type { FromClient } from './protocol';

/** Far more than a playground does by itself. */
const PACE = { burst: 100, everyMs: 20 };

/**
 * Limits how often a client writes to the engine, because its keys and its port can get any amount of traffic. Above
 * the limit, it merges beliefs and keeps only the latest event of each kind. A call to the resource never waits.
 */
export class Outbox {
  readonly #limiter = new RateLimiter(PACE.burst, PACE.everyMs);
  readonly #waiting = new Map<string, FromClient>();
  #isResting = false;

  constructor(private readonly send: (message: FromClient) => void) {}

  post(message: FromClient): void {
    const kind = message.kind === 'event' ? `event ${message.event.kind}` : message.kind;
    const before = this.#waiting.get(kind);
    const merges = message.kind === 'belief' && before?.kind === 'belief';
    this.#waiting.set(
      kind,
      merges ? { kind: 'belief', belief: { ...before.belief, ...message.belief } } : message,
    );
    if (!this.#isResting) this.#sendAndRest();
    else if (message.kind === 'read' || message.kind === 'write') this.#sendAll();
  }

  #sendAndRest(): void {
    this.#sendAll();
    const restMs = this.#limiter.spend();
    if (restMs === 0) return;
    this.#isResting = true;
    setTimeout(() => {
      this.#isResting = false;
      if (this.#waiting.size > 0) this.#sendAndRest();
    }, restMs);
  }

  #sendAll(): void {
    for (const message of this.#waiting.values()) this.send(message);
    this.#waiting.clear();
  }
}
