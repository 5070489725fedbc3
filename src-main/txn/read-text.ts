import { branches, MAX_ENTRIES, type Reading, type Transaction } from '@shared/contract/txn';
import { flawOf } from './operations';
import { LineMistake } from './text/mistake';
import { readComparison } from './text/read-comparison';
import { readOperation } from './text/read-operation';
import { shellWords, txnWords } from './text/words';

/** What comes before the arguments in a line from a shell or a manual. */
const ETCDCTL = /^(?:\$ +)?(?:ETCDCTL_API=3 +)?etcdctl(?=\s|$)/;
/** `etcdctl txn <<EOF … EOF`. Its groups are the quote around the end mark, that mark, and the input. */
const HERE_DOCUMENT = /^[^\n]*\betcdctl [^\n]*\btxn\b[^\n]*<<-? *(["']?)(\w+)\1 *\n([^]*\n)\s*\2\s*$/;
/** What a shell would replace in it, unless the end mark is quoted. */
const EXPANDED = /[$`]|\\[\\\n]/;
const OPERATION = /^(?:get|put|del)(?:\s|$)/;

/**
 * Reads the input of `etcdctl txn`, or one shell command of `etcdctl get`, `put` or `del`. Unlike etcdctl, it does not need the
 * empty lines at the end, nor the one before the operations when there are no comparisons.
 */
export function readTransaction(typed: string): Reading {
  const text = typed.replaceAll('\r\n', '\n');
  const [, quote, , input] = HERE_DOCUMENT.exec(text) ?? [];
  if (input !== undefined && (quote || !EXPANDED.test(input))) {
    const reading = readTransaction(input);
    return 'mistake' in reading
      ? { mistake: { ...reading.mistake, line: reading.mistake.line + 1 } }
      : reading;
  }
  const lines = text.split('\n').map((line) => line.trim());
  const transaction: Transaction = { comparisons: [], success: [], failure: [] };
  const lineOf = { success: new Array<number>(), failure: new Array<number>() };
  let at = lines.findIndex((line) => line !== '');
  try {
    if (ETCDCTL.test(lines[at] ?? '')) {
      transaction.success.push(readOperation(shellWords(text.trim().replace(ETCDCTL, ''))));
      return { transaction };
    }
    let block = OPERATION.test(lines[0] ?? '') ? 1 : 0;
    for (const [index, line] of lines.entries()) {
      at = index;
      const branch = branches[block - 1];
      if (line === '') block++;
      else if (block === 0) add(transaction.comparisons, readComparison(line));
      else if (branch) {
        add(transaction[branch], readOperation(txnWords(line)));
        lineOf[branch].push(index + 1);
      } else throw new LineMistake('fourthBlock');
    }
  } catch (error) {
    if (!(error instanceof LineMistake)) throw error;
    return { mistake: { line: at + 1, reason: error.reason, found: error.found } };
  }
  const flaw = flawOf(transaction);
  if (!flaw) return { transaction };
  return { mistake: { line: lineOf[flaw.branch][flaw.index] ?? 0, reason: flaw.reason, found: '' } };
}

function add<T>(block: T[], entry: T): void {
  if (block.push(entry) > MAX_ENTRIES) throw new LineMistake('tooMany');
}
