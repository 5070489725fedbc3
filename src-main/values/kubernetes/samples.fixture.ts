import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import * as v from 'valibot';

const packed = v.array(v.object({ name: v.string(), stored: v.string(), yaml: v.string() }));

/** The samples of a release of k8s.io/api: each kind with all its fields filled, as Go writes it in both forms. */
export function samplesOf(release: 'v0.37.2' | 'v0.20.15') {
  const file = readFileSync(`src-main/values/kubernetes/samples/${release}.json.br`);
  return (
    v
      .parse(packed, JSON.parse(brotliDecompressSync(file).toString()))
      // A WatchEvent is never stored, and its YAML has no kind.
      .filter(({ name }) => !name.endsWith('.WatchEvent'))
      .map((sample) => ({ ...sample, stored: Buffer.from(sample.stored, 'latin1') }))
  );
}
