import * as v from 'valibot';
import type { Entry } from '../../base/bytes/entry';
import { toBase64 } from './base64';
import { bytesOfBase64 } from './fields';
import type { ExportInput, FileEntry, FileInput } from './format';
import { jsonValues } from './json-stream';
import { piecesOf } from './write-text';

/* The output of `etcdctl get -w json`. */

const keyValue = v.object({ key: v.string(), value: v.optional(v.string()) });

/** Unlike etcdctl, it writes an empty value out, so that the file differs from one made with `--keys-only`. */
export async function* writeEtcdctlJson(input: ExportInput): AsyncGenerator<string> {
  const cluster = input.clusterId === undefined ? '' : `"cluster_id":${BigInt(`0x${input.clusterId}`)},`;
  yield `{"header":{${cluster}"revision":${input.revision}}`;
  let count = 0;
  yield* piecesOf(input.pages(), (entry) => (count++ === 0 ? ',"kvs":[' : ',') + objectOf(entry));
  yield count === 0 ? '}\n' : `],"count":${count}}\n`;
}

function objectOf({ key, value, createRevision, modRevision, version, lease }: Entry): string {
  const revisions = `"create_revision":${createRevision},"mod_revision":${modRevision},"version":${version}`;
  return `{"key":"${toBase64(key)}",${revisions},"value":"${toBase64(value)}"${lease === 0n ? '' : `,"lease":${lease}`}}`;
}

export async function* readEtcdctlJson(input: FileInput): AsyncGenerator<FileEntry[]> {
  let [hasHeader, hasKeys, hasValues] = [false, false, false];
  for await (const found of jsonValues(input, ['$.header', '$.kvs.*', '$.more', '$.count'])) {
    const entries: FileEntry[] = [];
    for (const { name, value, line } of found) {
      if (name === 'header') hasHeader = true;
      else if (name === 'count') hasKeys ||= value !== 0;
      else if (name === 'more') {
        if (value === true) throw input.damaged(line, 'more');
      } else {
        if (!v.is(keyValue, value)) throw input.damaged(line, 'shape');
        const key = bytesOfBase64(input, value.key, line);
        entries.push({ key, value: bytesOfBase64(input, value.value ?? '', line), line });
        hasKeys = true;
        hasValues ||= value.value !== undefined;
      }
    }
    yield entries;
  }
  if (!hasHeader && !hasKeys) throw input.damaged(1, 'shape');
  // An import of `--keys-only` would empty every value, and one of `--count-only` could remove every key.
  if (hasKeys && !hasValues) throw input.damaged(1, 'noValues');
}
