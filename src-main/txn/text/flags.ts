import { LineMistake } from './mistake';

const OF_RANGE = ['--prefix', '--from-key'];
/** The flags of `get` that take a number, by their field in the contract. */
export const NUMBER_FLAGS = [
  ['limit', '--limit'],
  ['revision', '--rev'],
  ['minCreate', '--min-create-rev'],
  ['maxCreate', '--max-create-rev'],
  ['minMod', '--min-mod-rev'],
  ['maxMod', '--max-mod-rev'],
] as const;
const GET_VALUES = ['--sort-by', '--order', '--consistency', ...NUMBER_FLAGS.map(([, flag]) => flag)];

/** The flags of each command. */
export const FLAGS = {
  get: [...OF_RANGE, ...GET_VALUES, '--keys-only', '--count-only', '--print-value-only', '--stream'],
  put: ['--lease', '--ignore-lease', '--ignore-value', '--prev-kv'],
  del: [...OF_RANGE, '--range', '--prev-kv'],
};

const GLOBAL_VALUES = ['-w', '--write-out', '--command-timeout', '--dial-timeout'];
/** These change how etcdctl prints or waits, which means nothing here. */
export const GLOBAL_FLAGS = [...GLOBAL_VALUES, '--hex', '--debug'];

const TAKE_A_VALUE = [...GET_VALUES, ...GLOBAL_VALUES, '--lease'];
/** To ignore these could send a write to another cluster than the line names. */
const OF_CONNECTION = /^(?:--(?:endpoints|cacert|cert|key|user|password|insecure-.*|discovery-.*)|-d)$/;

export type Flags = ReadonlyMap<string, string>;

/** Separates flags from arguments, as etcdctl does. A switch that is off is left out. */
export function splitFlags(words: readonly Buffer[]): { flags: Flags; args: Buffer[] } {
  const flags = new Map<string, string>();
  const args: Buffer[] = [];
  const rest = words.values();
  for (const word of rest) {
    const text = word.toString();
    if (text === '--') return { flags, args: [...args, ...rest] };
    if (!/^-./s.test(text)) {
      args.push(word);
      continue;
    }
    const [, name = '', attached] = /^(-w|[^=]*)(?:=?(.+)|=)?$/s.exec(text) ?? [];
    if (OF_CONNECTION.test(name)) throw new LineMistake('connectionFlag', name);
    if (TAKE_A_VALUE.includes(name)) {
      const value = attached ?? (text.endsWith('=') ? undefined : rest.next().value?.toString());
      if (value === undefined) throw new LineMistake('flagValue', name);
      flags.set(name, value);
    } else if (/^(?:1|t|true)$/i.test(attached ?? 'true')) flags.set(name, '');
    else if (/^(?:0|f|false)$/i.test(attached ?? '')) flags.delete(name);
    else throw new LineMistake('flag', text);
  }
  return { flags, args };
}
