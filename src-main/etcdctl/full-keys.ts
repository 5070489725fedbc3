import { prefixEnd } from '@shared/bytes';
import { bytesOf } from '../base/etcdctl/quote';
import type { EtcdctlCommand } from '../base/etcdctl/recorder';
import { LITERAL, quoted } from '../base/etcdctl/txn-text';
import { keyInto, rangeInto } from '../etcd/namespace/ranges';

/** It would reach past the end of the namespace, so the range gets that end instead. */
const FROM_KEY = '--from-key';

/** The command with the namespace before each key, because etcdctl knows no namespaces. */
export function withFullKeys(namespace: Uint8Array, command: EtcdctlCommand): EtcdctlCommand {
  if (namespace.length === 0) return command;
  const { words, flags = [], args = [], stdin } = command;
  const [verb = ''] = words;
  if (verb === 'txn' && typeof stdin === 'string')
    return { ...command, stdin: stdin.replace(/^.+$/gm, (line) => transactionLine(namespace, line)) };
  if (!['put', 'get', 'del', 'watch'].includes(verb)) return command;
  const [first = '', second] = args;
  const key = bytesOf(first);
  const full = keyInto(namespace, key);
  if (flags.includes(FROM_KEY))
    return {
      ...command,
      flags: flags.filter((flag) => flag !== FROM_KEY),
      args: [full, prefixEnd(namespace)],
    };
  if (verb === 'put' || second === undefined) return { ...command, args: [full, ...args.slice(1)] };
  return { ...command, args: [full, rangeInto(namespace, { key, rangeEnd: bytesOf(second) }).rangeEnd] };
}

/** The first literal of a line is a key. In `get` and `del`, a second one ends the range. */
function transactionLine(namespace: Uint8Array, line: string): string {
  const [start, end] = [quoted(namespace).slice(0, -1), quoted(prefixEnd(namespace))];
  const flags = line.slice(0, line.indexOf('"'));
  const hasRange = /^(?:get|del) /.test(line);
  let seen = 0;
  const rest = line.slice(flags.length).replace(LITERAL, (literal, inside: string) => {
    if (seen++ === 0) return `${start}${inside}"`;
    if (!hasRange) return literal;
    return inside === '\\x00' ? end : `${start}${inside}"`;
  });
  return flags.includes(FROM_KEY) ? `${flags.replace(` ${FROM_KEY}`, '')}${rest} ${end}` : flags + rest;
}
