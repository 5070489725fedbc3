import { type HistoryLine, seenBy } from './history';

/** How far one order has come: all operations before `next` are placed, and so are those in `ahead`. */
interface Order {
  readonly next: number;
  readonly ahead: readonly number[];
  readonly value: string | null;
}

/** Orders that are tried for one key, at most. */
const MAX_ORDERS = 300_000;

/**
 * Whether the operations on one key have any order that a single register could have answered, and that keeps their order in
 * real time (Wing and Gong's search, with Lowe's memo). Does not look at revisions, so it does not depend on what etcd claims.
 * Values must be unique. The cost can double with each concurrent operation: null when it gives up.
 */
export function isLinearizable(ofKey: readonly HistoryLine[]): boolean | null {
  const operations = thatHappened(ofKey).sort((one, other) => one.sentAt - other.sentAt);
  const tried = new Set<string>();
  const open: Order[] = [{ next: 0, ahead: [], value: null }];
  for (let order = open.pop(); order; order = open.pop()) {
    if (order.next === operations.length) return true;
    if (tried.size > MAX_ORDERS) return null;
    for (const longer of continuations(order, operations).reverse()) {
      const name = JSON.stringify(longer);
      if (!tried.has(name)) open.push(longer);
      tried.add(name);
    }
  }
  return false;
}

/** A write without an answer counts only if somebody saw its value; it may have happened at any time after it was sent. */
function thatHappened(lines: readonly HistoryLine[]): HistoryLine[] {
  const answered = lines.filter(({ outcome }) => outcome === 'ok');
  const seen = new Set(answered.map(seenBy));
  const late = lines.filter(({ outcome, value }) => outcome === 'unknown' && seen.has(value));
  return [...answered, ...late.map((line) => ({ ...line, answeredAt: Infinity }))];
}

/** An operation can be next unless another one that is not placed was answered before it was sent. */
function continuations({ next, ahead, value }: Order, operations: readonly HistoryLine[]): Order[] {
  const found: Order[] = [];
  for (let [index, firstAnswer] = [next, Infinity]; ; index++) {
    const line = operations[index];
    if (!line || line.sentAt > firstAnswer) return found;
    if (ahead.includes(index)) continue;
    firstAnswer = Math.min(firstAnswer, line.answeredAt);
    const seen = seenBy(line);
    if (seen !== undefined && seen !== value) continue;
    const placed = [...ahead, index].sort((one, other) => one - other);
    const gapless = placed.filter((each, place) => each === next + place).length;
    const longer = { next: next + gapless, ahead: placed.slice(gapless), value: line.value };
    // A read that fits changes nothing, so no order is lost by placing it now.
    if (line.operation === 'get') return [longer];
    found.push(longer);
  }
}
