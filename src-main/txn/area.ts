import type { Implementer } from '../rpc/implementer';
import { type Needs, runTransaction } from './run';
import { readTransaction } from './read-text';
import { transactionText } from './text/write';

/** Registers the area of transactions. */
export function txnArea(needs: Needs, os: Implementer['txn']) {
  const router = {
    fromText: os.fromText.handler(({ input }) => readTransaction(input.text)),
    toText: os.toText.handler(({ input }) => ({ text: transactionText(input.transaction) })),
    run: os.run.handler(({ input, signal }) => runTransaction(needs, input, signal)),
  };
  return { router };
}
