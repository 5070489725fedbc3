import type { Comparison, Get, Transaction, TxnOperation } from '@shared/contract/txn';
import { signedLeaseId } from '@shared/lease-id';
import { valueForLog } from '../../base/bytes/truncate';
import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import { operation, quoted } from '../../base/etcdctl/txn-text';
import { NUMBER_FLAGS } from './flags';

/** The input for `etcdctl txn`: three blocks, each ended by an empty line. */
export function transactionText({ comparisons, success, failure }: Transaction): string {
  const blocks = [comparisons.map(comparisonLine), success.map(operationLine), failure.map(operationLine)];
  return `${blocks.flatMap((lines) => [...lines, '']).join('\n')}\n`;
}

const ELLIPSIS = Buffer.from('…');

/** The command for the log. An operation that stands alone is a command of its own. Large values are left out. */
export function transactionCommand({ comparisons, success, failure }: Transaction): EtcdctlCommand {
  let caveat: Pick<EtcdctlCommand, 'caveat'> = {};
  const short = (value: Uint8Array) => {
    if (!valueForLog(value).isCut) return value;
    caveat = { caveat: 'cut' };
    return ELLIPSIS;
  };
  const shortened = (each: TxnOperation) =>
    each.kind === 'put' && each.value ? { ...each, value: short(each.value) } : each;
  const logged = {
    comparisons: comparisons.map((each) =>
      each.target === 'value' ? { ...each, operand: short(each.operand) } : each,
    ),
    success: success.map(shortened),
    failure: failure.map(shortened),
  };
  const [first] = logged.success;
  if (!first || comparisons.length + success.length + failure.length > 1)
    return { words: ['txn'], stdin: transactionText(logged), ...caveat };
  const { flags, args } = wordsOf(first);
  // etcdctl prints a count in no other format.
  if (flags.includes('--count-only')) flags.push('--write-out=fields');
  return { words: [first.kind], flags, args, ...caveat };
}

const leaseWord = (id: string) => signedLeaseId(id).toString(16);

function comparisonLine(comparison: Comparison): string {
  const start = `${comparison.target}(${quoted(comparison.key)}) ${comparison.operator}`;
  if (comparison.target === 'value') return `${start} ${quoted(comparison.operand)}`;
  return `${start} "${comparison.target === 'lease' ? leaseWord(comparison.operand) : comparison.operand}"`;
}

function operationLine(of: TxnOperation): string {
  const { flags, args } = wordsOf(of);
  return operation(of.kind, flags, args);
}

function wordsOf(of: TxnOperation): { flags: string[]; args: Uint8Array[] } {
  if (of.kind === 'put') {
    const flags = of.value ? [] : ['--ignore-value'];
    if (of.lease === null) flags.push('--ignore-lease');
    else if (signedLeaseId(of.lease) !== 0n) flags.push(`--lease=${leaseWord(of.lease)}`);
    return { flags, args: of.value ? [of.key, of.value] : [of.key] };
  }
  const { key, span } = of;
  const flags = { key: [], range: [], prefix: ['--prefix'], from: ['--from-key'] }[span.kind];
  return {
    flags: of.kind === 'get' ? [...flags, ...getFlags(of)] : flags,
    args: span.kind === 'range' ? [key, span.end] : [key],
  };
}

function getFlags(get: Get): string[] {
  return [
    ...NUMBER_FLAGS.map(([field, flag]) => get[field] && `${flag}=${get[field]}`),
    get.only && `--${get.only}-only`,
    get.sortBy && `--sort-by=${get.sortBy.toUpperCase()}`,
    get.descends && '--order=DESCEND',
    get.serializable && '--consistency=s',
  ].filter((flag) => typeof flag === 'string');
}
