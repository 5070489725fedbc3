import { basename } from 'node:path';
import type { ImportFormat } from '@shared/contract/key-formats';
import { findCsvHeader } from './csv-header';

type Sign = readonly [ImportFormat, RegExp];

/** The exports of tools, which are told by their content whatever the file's name is. The first match counts. */
const EXPORTS: readonly Sign[] = [
  ['quorate', /^\{\s*"format"\s*:\s*"quorate-keys"/],
  ['dbx', /^\{[^]*"format"\s*:\s*"dbx-etcd-bundle"/],
  ['dbx', /^\{\s*"entries"\s*:\s*\[\s*\{[^]{0,500}"key"\s*:\s*\{\s*"(data|encoding)"/],
  [
    'etcdctl-json',
    /^\{\s*("count"\s*:\s*\d+\s*,\s*)?"header"\s*:\s*\{[^{}]*"(cluster_id|revision)"\s*:\s*\d/,
  ],
  ['etcd-ui', /^\{(?=[^]*"(exportedAt|modRevision)"\s*:)[^{[]*"kvs"\s*:\s*\[/],
  ['consul', /^\[\s*\{(?=[^{}]*"flags"\s*:)("[^"]*"|[^"{}])*"key"\s*:/i],
  ['etcd-dump', /^\[\s*\{\s*"key"\s*:\s*"[^"]*"\s*,\s*"(value|dir)"\s*:/],
  ['etcdctl-hex', /^(\\x[\da-f]{2})+\s*([\r\n]|\\?x?[\da-f]?$)/i],
];

const NAMES: readonly Sign[] = [
  ['quorate', /\.(jsonl|ndjson)$/i],
  ['yaml', /\.ya?ml$/i],
  ['json', /\.jsonc?$/i],
  ['csv', /\.[ct]sv$/i],
  ['workbench', /\.ewkv$/i],
  ['properties', /\.properties$/i],
  ['env', /(^|\.)env(\.|$)/i],
];

/** For a file whose name says nothing. */
const LOOKS: readonly Sign[] = [
  ['json', /^(\{|\[\s*["{[\d\]])/],
  ['workbench', /^[\dA-F]{2}[\dA-F\s]*$/],
  ['env', /^(export\s+)?\w+=/],
  ['properties', /^[\w.-]+[ \t]*=/],
  ['yaml', /^(---|%YAML|- |[^\s:][^\r\n]{0,1000}?:(\s|$))/],
];

/** The format of a file, from its name and the beginning of its text; null when none fits. */
export function recognise(name: string, start: string): ImportFormat | null {
  const find = (signs: readonly Sign[], text: string) => signs.find(([, sign]) => sign.test(text))?.[0];
  // A comment above a tool's export must not make it pass for nested JSON.
  const text = start.replace(/^\s*((#|!|\/\/).*\s*|\/\*[^]*?\*\/\s*)*/, '');
  const known = find(EXPORTS, text) ?? find(NAMES, basename(name));
  if (known) return known;
  if (start.startsWith('#!/')) return null;
  const look = find(LOOKS, text);
  return look !== 'json' && findCsvHeader(start) ? 'csv' : (look ?? null);
}
