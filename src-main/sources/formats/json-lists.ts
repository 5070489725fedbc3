import * as v from 'valibot';
import { bytesOfBase64, bytesOfText } from './fields';
import type { FileEntry, FileInput, Reader } from './format';
import { jsonValues } from './json-stream';

/* The exports of tools that write a list of keys as JSON. */

const field = v.object({ encoding: v.picklist(['utf8', 'base64']), data: v.string() });
const encodedPair = v.object({ key: field, value: field });
type EncodedPair = v.InferOutput<typeof encodedPair>;

/** A folder of etcd's API v2 has no value. */
const textPair = v.pipe(
  v.union([
    v.object({ key: v.string(), value: v.string() }),
    v.object({ key: v.string(), dir: v.literal(true) }),
  ]),
  v.transform((pair) => ('value' in pair ? withEncoding('utf8', pair.key, pair.value) : null)),
);

const base64 = v.nullable(v.string(), '');

/** `consul kv export` names its fields in lower case, and Consul's HTTP API with capitals. */
const consulPair = v.pipe(
  v.union([v.object({ key: v.string(), value: base64 }), v.object({ Key: v.string(), Value: base64 })]),
  v.transform((pair) =>
    'key' in pair
      ? withEncoding('base64', pair.key, pair.value)
      : withEncoding('base64', pair.Key, pair.Value),
  ),
);

export const readConsul = listReader('$.*', consulPair);
export const readEtcdDump = listReader('$.*', textPair);
export const readEtcdUi = listReader('$.kvs.*', textPair, { cluster: v.string() });
export const readDbx = listReader('$.entries.*', encodedPair, {
  format: v.literal('dbx-etcd-bundle'),
  version: v.literal(1),
});

function withEncoding(encoding: 'utf8' | 'base64', key: string, value: string): EncodedPair {
  return { key: { encoding: 'utf8', data: key }, value: { encoding, data: value } };
}

/** Reads the items at `path`; those that `item` turns into null are skipped. The file must also have the members of `head`. */
function listReader(
  path: string,
  item: v.GenericSchema<unknown, EncodedPair | null>,
  head: Readonly<Record<string, v.GenericSchema>> = {},
): Reader {
  return async function* (input) {
    const missing = new Map(Object.entries(head));
    for await (const found of jsonValues(input, [path, ...Object.keys(head).map((name) => `$.${name}`)])) {
      const entries: FileEntry[] = [];
      for (const { name, value, line } of found) {
        if (typeof name === 'number') {
          const { success, output } = v.safeParse(item, value);
          if (!success) throw input.damaged(line, 'shape');
          if (output) entries.push(entryOf(input, output, line));
          else input.skip();
        } else if (name !== undefined && v.is(missing.get(name) ?? v.never(), value)) missing.delete(name);
        else throw input.damaged(line, 'shape');
      }
      yield entries;
    }
    if (missing.size > 0) throw input.damaged(1, 'shape');
  };
}

function entryOf(input: FileInput, { key, value }: EncodedPair, line: number): FileEntry {
  const bytesOf = ({ encoding, data }: EncodedPair['key']) =>
    encoding === 'base64' ? bytesOfBase64(input, data, line) : bytesOfText(input, data, line);
  return { key: bytesOf(key), value: bytesOf(value), line };
}
