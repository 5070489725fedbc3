import { type Comparison, operators } from '@shared/contract/txn';
import { LineMistake } from './mistake';
import { leaseIn, numberIn } from './operands';
import { stringAt } from './words';

const TARGETS = new Map<string, Comparison['target']>([
  ['val', 'value'],
  ['value', 'value'],
  ['ver', 'version'],
  ['version', 'version'],
  ['c', 'create'],
  ['create', 'create'],
  ['m', 'mod'],
  ['mod', 'mod'],
  ['lease', 'lease'],
]);

/** Reads a line such as `mod("/a") = "2"`. */
export function readComparison(line: string): Comparison {
  const [start, name = ''] = /^(\w+)\(\s*(?=")/.exec(line) ?? [];
  if (start === undefined) throw new LineMistake('comparison');
  const target = TARGETS.get(name);
  if (!target) throw new LineMistake('target', name);
  const { bytes: key, end: keyEnd } = stringAt(line, start.length);
  if (key.length === 0) throw new LineMistake('emptyKey');

  const [middle, sign = ''] = /^\s*\)\s*([=!<>]+)\s*(?=")/.exec(line.slice(keyEnd)) ?? [];
  if (middle === undefined) throw new LineMistake('comparison');
  const operator = operators.find((each) => each === sign);
  if (!operator) throw new LineMistake('operator', sign);

  const { bytes, end } = stringAt(line, keyEnd + middle.length);
  if (end < line.length) throw new LineMistake('comparison');
  if (target === 'value') return { target, key, operator, operand: bytes };
  return { target, key, operator, operand: (target === 'lease' ? leaseIn : numberIn)(bytes.toString()) };
}
