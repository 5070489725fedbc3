import { type Format, EncodeError } from '../format/format';
import { rawText } from '../protobuf/raw';
import { bodyAt, recordOf, recordsOf, spliced, split, type WireRecord } from '../protobuf/wire';
import { readMessage } from './read';
import type { Mapping, Tree } from './tree';
import { fieldsOf, typeOfKind } from './types';
import { writeMessage, WrongField } from './write';
import { fromYaml, toYaml } from './yaml';

const MAGIC = Buffer.from('k8s\0');
/** The numbers of the fields of `runtime.Unknown`, `runtime.TypeMeta` and `ObjectMeta`. */
const ENVELOPE = { typeMeta: 1, raw: 2, contentEncoding: 3, contentType: 4 };
const TYPE_META = { apiVersion: 1, kind: 2 };
const METADATA = { name: 1, namespace: 3, uid: 5 };

const hasMagic = (value: Buffer) => MAGIC.equals(value.subarray(0, MAGIC.length));
const nameAt = (records: readonly WireRecord[], number: number) =>
  bodyAt(records, number).toString('utf8', 0, 253);

function envelopeOf(value: Buffer) {
  if (!hasMagic(value)) throw new SyntaxError();
  const records = split(value.subarray(MAGIC.length));
  const typeMeta = split(bodyAt(records, ENVELOPE.typeMeta));
  const head = { apiVersion: nameAt(typeMeta, TYPE_META.apiVersion), kind: nameAt(typeMeta, TYPE_META.kind) };
  return { records, head, raw: bodyAt(records, ENVELOPE.raw), type: typeOfKind(head.apiVersion, head.kind) };
}
type Envelope = ReturnType<typeof envelopeOf>;

/** What can be shown of a kind that is not built in. */
function withoutType({ records, raw }: Envelope): Mapping {
  const fields = recordsOf(raw);
  const parts = {
    contentEncoding: nameAt(records, ENVELOPE.contentEncoding),
    contentType: nameAt(records, ENVELOPE.contentType),
    raw: fields ? rawText(fields) : raw.toString('base64'),
  };
  return new Map(Object.entries(parts).filter(([, text]) => text !== ''));
}

function patched({ records, head, raw, type }: Envelope, tree: Tree): Buffer {
  if (type === null) throw new WrongField(['kind'], null);
  if (!(tree instanceof Map)) throw new WrongField([], type);
  const fields = new Map(tree);
  // The key of an object decides its kind.
  for (const [name, stored] of Object.entries(head)) {
    if (fields.get(name) !== stored) throw new WrongField([name], stored);
    fields.delete(name);
  }
  const object = recordOf(ENVELOPE.raw, writeMessage(type, fields, raw));
  return Buffer.concat([MAGIC, spliced(records, new Map([[ENVELOPE.raw, object]]))]);
}

/** An object that a Kubernetes API server has stored as protobuf, as the YAML that kubectl shows. */
export const kubernetes = {
  language: 'yaml',
  detect: (value) => (hasMagic(value) ? 'certain' : null),
  decode(value) {
    const envelope = envelopeOf(value);
    const fields = envelope.type === null ? withoutType(envelope) : readMessage(envelope.type, envelope.raw);
    return toYaml(new Map([...fields, ...Object.entries(envelope.head)]));
  },
  encode(content, before) {
    const { tree, placeOf } = fromYaml(content.toString());
    try {
      return patched(envelopeOf(before), tree);
    } catch (error) {
      throw error instanceof WrongField
        ? new EncodeError(placeOf(error.path), error.message, error.expected)
        : error;
    }
  },
  fact(value) {
    const { head, raw, type } = envelopeOf(value);
    // By convention every stored kind starts with its metadata, also one that is not built in.
    const hasMetadata = type === null || fieldsOf(type).get(1)?.type === 'meta.v1.ObjectMeta';
    const metadata = (hasMetadata && recordsOf(bodyAt(recordsOf(raw) ?? [], 1))) || [];
    return {
      is: 'object',
      ...head,
      namespace: nameAt(metadata, METADATA.namespace),
      name: nameAt(metadata, METADATA.name),
      uid: nameAt(metadata, METADATA.uid),
    };
  },
} satisfies Format;
