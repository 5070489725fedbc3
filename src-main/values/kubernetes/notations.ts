import { isRealTime } from '../format/calendar';
import { bytesIn } from './scalars';
import { fromJson, type Mapping, toJson, type Tree } from './tree';
import { fieldsOf } from './types';

/** How a message reads that YAML does not show by its fields: in Go, it has a `MarshalJSON`. */
interface Notation {
  show(fields: Mapping): Tree;
  /** The fields for a tree; null when the tree is not in this notation. */
  take(tree: Tree): Readonly<Record<string, Tree>> | null;
}

const TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[-+]\d\d:\d\d)$/;

const time = (digits: number): Notation => ({
  show(fields) {
    if (fields.size === 0) return null;
    const seconds = new Date(Number(fields.get('seconds') ?? 0) * 1000).toISOString().slice(0, -5);
    const fraction = String(Number(fields.get('nanos') ?? 0))
      .padStart(9, '0')
      .slice(0, digits);
    return `${seconds}${fraction && '.'}${fraction}Z`;
  },
  take(tree) {
    if (tree === null) return {};
    const [, local = '', fraction = '', zone = ''] = (typeof tree === 'string' && TIME.exec(tree)) || [];
    const ms = Date.parse(local + zone);
    if (Number.isNaN(ms) || !isRealTime(local)) return null;
    return { seconds: BigInt(ms / 1000), nanos: BigInt(fraction.slice(0, digits).padEnd(9, '0')) };
  },
});

/** An API server cannot list a resource any more once one of its objects has a quantity that does not parse. */
const QUANTITY = /^[-+]?(\d+(\.\d*)?|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][-+]?\d{1,3})?$/;

const quantity: Notation = {
  show: (fields) => fields.get('string') ?? '0',
  take: (tree) => (typeof tree !== 'object' && QUANTITY.test(String(tree)) ? { string: String(tree) } : null),
};

const intOrString: Notation = {
  show: (fields) => (fields.get('type') ? (fields.get('strVal') ?? '') : (fields.get('intVal') ?? 0n)),
  take(tree) {
    if (typeof tree === 'string') return { type: 1n, intVal: 0n, strVal: tree };
    return typeof tree === 'bigint' ? { type: 0n, intVal: tree, strVal: '' } : null;
  },
};

const json = (name: string): Notation => ({
  show: (fields) => fromJson(bytesIn(fields.get(name) ?? null)?.toString() || 'null'),
  take: (tree) => ({ [name]: Buffer.from(toJson(tree)).toString('base64') }),
});

const schemaOr = (other: string, withSchema: Readonly<Record<string, Tree>> = {}): Notation => ({
  show: (fields) => fields.get('schema') ?? fields.get(other) ?? null,
  take: (tree) => (tree instanceof Map ? { ...withSchema, schema: tree } : { [other]: tree }),
});

const list: Notation = {
  show: (fields) => fields.get('[]') ?? [],
  take: (tree) => (Array.isArray(tree) ? { '[]': tree } : null),
};

const notations = new Map<string, Notation>([
  ['meta.v1.Time', time(0)],
  ['meta.v1.MicroTime', time(6)],
  ['meta.v1.FieldsV1', json('Raw')],
  ['pkg.runtime.RawExtension', json('raw')],
  ['api.resource.Quantity', quantity],
  ['util.intstr.IntOrString', intOrString],
  ...['apiextensions.v1', 'apiextensions.v1beta1'].flatMap((group): [string, Notation][] => [
    [`${group}.JSON`, json('raw')],
    [`${group}.JSONSchemaPropsOrArray`, schemaOr('jSONSchemas')],
    [`${group}.JSONSchemaPropsOrBool`, schemaOr('allows', { allows: true })],
    [`${group}.JSONSchemaPropsOrStringArray`, schemaOr('property')],
  ]),
]);

/** The notation of a message; null for one that is shown by its fields. */
export function notationOf(message: string): Notation | null {
  return notations.get(message) ?? (fieldsOf(message).get(1)?.name === '[]' ? list : null);
}
