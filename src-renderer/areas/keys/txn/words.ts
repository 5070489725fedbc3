import { toText } from '@shared/bytes';
import { type Comparison, MAX_ENTRIES, MAX_LOADED, type TxnOperation } from '@shared/contract/txn';
import { t } from '../../../i18n/text';
import { formatNumber, shortened } from '../../../words/format';
import type { RowMistake } from './read-form';

/** The data of the texts that name a limit. */
export function limits() {
  return { keys: formatNumber(MAX_LOADED.keys), mib: MAX_LOADED.mib, limit: MAX_ENTRIES };
}

export function mistakeText({ reason, found }: RowMistake): string {
  return t(`txn.mistake.${reason}`, { found, ...limits() });
}

/** Bytes, enough for one line. */
const START = 200;
const startOf = (bytes: Uint8Array) => shortened(toText(bytes.subarray(0, START + 1)), START);

export function comparisonText({ target, key, operator, operand }: Comparison): string {
  return `${target}(${startOf(key)}) ${operator} ${target === 'value' ? `"${startOf(operand)}"` : operand}`;
}

/** The operation's word and its keys, without a value. */
export function operationText(operation: TxnOperation): string {
  const start = `${operation.kind} ${startOf(operation.key) || '""'}`;
  if (operation.kind === 'put') return start;
  const { span } = operation;
  if (span.kind === 'range') return `${start} ${startOf(span.end)}`;
  return `${start}${{ key: '', prefix: ' --prefix', from: ' --from-key' }[span.kind]}`;
}
