import type { Transaction } from '@shared/contract/txn';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { shellLine } from '../base/etcdctl/shell-line';
import { readTransaction } from './read-text';
import { transactionCommand, transactionText } from './text/write';

/** The text as it is written back, or its mistake. */
function rewritten(text: string) {
  const reading = readTransaction(text);
  return 'mistake' in reading ? reading.mistake : transactionText(reading.transaction);
}

it.each([
  ['m("/a") > "02"\r\n\r\nput /a b\r\n\r\nget /a', 'mod("/a") > "2"\n\nput "/a" "b"\n\nget "/a"\n\n'],
  ['lease("a") != "-1f"', 'lease("a") != "-1f"\n\n\n\n'],
  ['val("a)\\"") = "\\u00e9\\101\\n"\n\n\ndel a b', 'value("a)\\"") = "éA\\x0a"\n\n\ndel "a" "b"\n\n'],
  ["put a '\\n'\nput -- b -1", '\nput "a" "\\\\n"\nput -- "b" "-1"\n\n\n'],
  ['\n\nget a --prefix=false', '\n\nget "a"\n\n'],
  ['etcdctl txn <<EOF\nmod("a") = "2"\n\nput a b\n\n\nEOF\n', 'mod("a") = "2"\n\nput "a" "b"\n\n\n'],
])('reads the transaction %j', (text, written) => {
  expect(rewritten(text)).toBe(written);
});

it.each([
  ['$ ETCDCTL_API=3 etcdctl -w json get "" --prefix --limit 5 # all', 'get --prefix --limit=5 ""'],
  ['etcdctl get a \\\n  --sort-by=modify --order DESCEND', 'get --sort-by=MODIFY --order=DESCEND "a"'],
  [`etcdctl put a\\ b'c'"d\\n\\$" $'\\x00\\t'`, 'put "a bcd\\\\n$" "\\x00\\x09"'],
  ["etcdctl put k '{\n}' --lease=0a", 'put --lease=a "k" "{\\x0a}"'],
  ['etcdctl put k --ignore-value --ignore-lease', 'put --ignore-value --ignore-lease "k"'],
  ['etcdctl del --from-key --prev-kv a\n', 'del --from-key "a"'],
])('reads the command %j as a shell does', (text, operation) => {
  expect(rewritten(text)).toBe(`\n${operation}\n\n\n`);
});

it.each([
  ['mod("a") >= "1"', 1, 'operator', '>='],
  ['mod("a") = 1', 1, 'comparison', ''],
  ['mod("a") = "1"\nput a b', 2, 'comparison', ''],
  ['size("a") = "1"', 1, 'target', 'size'],
  ['ver("a") = "one"', 1, 'number', 'one'],
  ['\ndelete a', 2, 'command', 'delete'],
  ['put a two words', 1, 'arguments', 'put'],
  ['put a -1', 1, 'flag', '-1'],
  ['put a "b', 1, 'quote', ''],
  ['put a "\\q"', 1, 'escape', '\\q'],
  ['del ""', 1, 'emptyKey', ''],
  ['del a b --prefix', 1, 'arguments', 'del'],
  ['get a --limit', 1, 'flagValue', '--limit'],
  ['get a --prefix --from-key', 1, 'flagClash', '--prefix, --from-key'],
  ['put a/b 1\nget a\ndel a/ --prefix', 3, 'twice', ''],
  ['put a 1\n\nget a --rev=2', 3, 'past', ''],
  ['get a\n\nget b\n\nget c', 5, 'fourthBlock', ''],
  ['get a\n'.repeat(129), 129, 'tooMany', ''],
  ['\netcdctl --user root:secret del a', 2, 'connectionFlag', '--user'],
  ['etcdctl del --prefix "$APP"', 1, 'shell', '$'],
  ['etcdctl get a | wc', 1, 'shell', '|'],
  ['etcdctl get a\netcdctl get b', 1, 'secondCommand', ''],
])('names the line of mistake %#', (text, line, reason, found) => {
  expect(rewritten(text)).toEqual({ line, reason, found });
});

it('any key and value survive the text, and the shell line of the log', () => {
  const bytes = (min: number, minLength: number) =>
    fc.uint8Array({ min, minLength }).map((each) => Buffer.from(each));
  const putOf = (key: Buffer, value: Buffer): Transaction => ({
    comparisons: [],
    success: [{ kind: 'put', key, value, lease: 'ffffffffffffffff' }],
    failure: [],
  });
  const inText = fc.property(bytes(0, 1), bytes(0, 0), (key, value) => {
    const transaction = putOf(key, value);
    transaction.comparisons.push({ target: 'value', key, operator: '<', operand: value });
    expect(readTransaction(transactionText(transaction))).toEqual({ transaction });
  });
  const inShell = fc.property(bytes(1, 1), bytes(1, 0), (key, value) => {
    const transaction = putOf(key, value);
    expect(readTransaction(shellLine(transactionCommand(transaction)).line)).toEqual({ transaction });
  });
  for (const property of [inText, inShell]) fc.assert(property, { seed: 1 });
});
