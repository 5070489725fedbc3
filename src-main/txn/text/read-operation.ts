import { type Get, type Put, sortTargets, type Span, type TxnOperation } from '@shared/contract/txn';
import { FLAGS, type Flags, GLOBAL_FLAGS, NUMBER_FLAGS, splitFlags } from './flags';
import { LineMistake } from './mistake';
import { leaseIn, numberIn } from './operands';

/** Reads a `get`, `put` or `del` with its flags and arguments. */
export function readOperation(words: readonly Buffer[]): TxnOperation {
  const { flags, args } = splitFlags(words);
  const [command, key, second, ...more] = args;
  const kind = command?.toString() ?? '';
  if (kind !== 'get' && kind !== 'put' && kind !== 'del') throw new LineMistake('command', kind);
  const unknown = [...flags.keys()].find((flag) => ![...FLAGS[kind], ...GLOBAL_FLAGS].includes(flag));
  if (unknown !== undefined) throw new LineMistake('flag', unknown);
  if (key === undefined || more.length > 0) throw new LineMistake('arguments', kind);
  const isOpen = oneOf(flags, '--prefix', '--from-key') !== undefined;
  if (key.length === 0 && !isOpen) throw new LineMistake('emptyKey');
  if (kind === 'put') return putOf(key, second, flags);
  if (isOpen && second) throw new LineMistake('arguments', kind);
  const span = spanOf(second, flags);
  return kind === 'del' ? { kind, key, span } : { kind, key, span, ...getOptions(flags) };
}

/** Which of two flags that exclude each other is given. */
function oneOf<Name extends string>(flags: Flags, one: Name, other: Name): Name | undefined {
  if (flags.has(one) && flags.has(other)) throw new LineMistake('flagClash', `${one}, ${other}`);
  return [one, other].find((name) => flags.has(name));
}

function spanOf(end: Buffer | undefined, flags: Flags): Span {
  if (end?.length) return { kind: 'range', end };
  if (flags.has('--prefix')) return { kind: 'prefix' };
  return { kind: flags.has('--from-key') ? 'from' : 'key' };
}

function putOf(key: Buffer, value: Buffer | undefined, flags: Flags): Put {
  if (flags.has('--ignore-value') !== (value === undefined)) throw new LineMistake('arguments', 'put');
  const keepsLease = oneOf(flags, '--lease', '--ignore-lease') === '--ignore-lease';
  const lease = keepsLease ? null : leaseIn(flags.get('--lease') ?? '0');
  return { kind: 'put', key, value: value ?? null, lease };
}

function getOptions(flags: Flags): Partial<Omit<Get, 'kind' | 'key' | 'span'>> {
  const choice = <T extends string>(name: string, choices: readonly T[]) => {
    const typed = flags.get(name)?.toLowerCase();
    const found = choices.find((each) => each === typed);
    if (typed !== undefined && found === undefined) throw new LineMistake('flagValue', name);
    return found;
  };
  const only = oneOf(flags, '--keys-only', '--count-only');
  const sortBy = choice('--sort-by', sortTargets);
  const numbers = NUMBER_FLAGS.flatMap(([field, flag]) => {
    const number = numberIn(flags.get(flag) ?? '0');
    return number === '0' ? [] : [[field, number] as const];
  });
  return {
    ...Object.fromEntries(numbers),
    ...(only && { only: only === '--keys-only' ? 'keys' : 'count' }),
    ...(sortBy && { sortBy }),
    ...(choice('--order', ['ascend', 'descend']) === 'descend' && { descends: true }),
    ...(choice('--consistency', ['l', 's']) === 's' && { serializable: true }),
  };
}
