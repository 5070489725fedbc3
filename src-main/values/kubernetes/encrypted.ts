import type { Format } from '../format/format';
import type { Tree } from './tree';
import { toYaml } from './yaml';

/** Such as `k8s:enc:aescbc:v1:key1:`. For KMS, the name is that of the plugin. */
const PREFIX = /^k8s:enc:(\w{1,32}):(v\d{1,3}):([^:]{0,253}):/;
const prefixIn = (value: Buffer) => PREFIX.exec(value.toString('utf8', 0, 512));

function partsOf(value: Buffer) {
  const found = prefixIn(value);
  if (!found) throw new SyntaxError();
  const [prefix, provider = '', version = '', key = ''] = found;
  return { provider, version, key, encryptedBytes: value.length - Buffer.byteLength(prefix) };
}

/** What a Kubernetes API server has encrypted at rest. Only the provider and the name of its key can be read. */
export const encrypted = {
  language: 'yaml',
  detect: (value) => (prefixIn(value) ? 'certain' : null),
  decode: (value) => toYaml(new Map<string, Tree>(Object.entries(partsOf(value)))),
  fact(value) {
    const { provider, key } = partsOf(value);
    return { is: 'encrypted', provider, keyName: key };
  },
} satisfies Format;
