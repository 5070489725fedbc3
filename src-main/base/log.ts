import { RateLimiter } from './rate-limiter';

export type LogFields = Readonly<Record<string, unknown>>;

/** The engine's own log: one JSON object a line. Never log a secret or a user's value. */
export interface Log {
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
}

/** Drops everything; for tests. */
export const silentLog: Log = { info: () => undefined, warn: () => undefined, error: () => undefined };

/** How often one message is logged at once, and the pause before each further one, in milliseconds. */
const [REPEATS, REPEAT_EVERY_MS] = [100, 60_000];

/**
 * Leaves out a message that keeps coming, such as that of a retry, so that it does not push all others out of a bounded log.
 * Its next entry says in `leftOut` how often it was left out. `clock` is monotonic, in milliseconds.
 */
export function withRateLimit(log: Log, clock = () => performance.now()): Log {
  const messages = new Map<string, { readonly limiter: RateLimiter; restsUntil: number; leftOut: number }>();
  const write = (level: keyof Log) => (message: string, fields?: LogFields) => {
    const seen = messages.get(message) ?? {
      limiter: new RateLimiter(REPEATS, REPEAT_EVERY_MS, clock),
      restsUntil: 0,
      leftOut: 0,
    };
    messages.set(message, seen);
    if (clock() < seen.restsUntil) {
      seen.leftOut++;
      return;
    }
    log[level](message, seen.leftOut > 0 ? { ...fields, leftOut: seen.leftOut } : fields);
    seen.restsUntil = clock() + seen.limiter.spend();
    seen.leftOut = 0;
  };
  return { info: write('info'), warn: write('warn'), error: write('error') };
}
