import * as v from 'valibot';
import generated from './gen/types.json';

/** A field in `gen/types.json`, which `scripts/kubernetes-types.mjs` writes: `number:name:type:shape[:empty]`. */
const field = v.object({
  number: v.number(),
  /** Its name in YAML. Empty for a message whose fields stand among those of its parent. */
  name: v.string(),
  /** A scalar of protobuf, or a message such as `core.v1.Pod`. */
  type: v.string(),
  shape: v.picklist(['one', 'list', 'map']),
  /** `hidden`: its zero is stored but not shown. `null`: it is shown as null when it is not stored. */
  empty: v.optional(v.picklist(['hidden', 'null'])),
});
export type Field = v.InferOutput<typeof field>;

const described: Readonly<Record<string, string>> = generated;
const parsed = new Map<string, ReadonlyMap<number, Field>>();

/** The fields of a built-in message, by number. They are parsed at their first use. */
export function fieldsOf(message: string): ReadonlyMap<number, Field> {
  const known = parsed.get(message);
  if (known) return known;
  const fields = new Map<number, Field>();
  for (const text of described[message]?.match(/\S+/g) ?? []) {
    const [number, name, type, shape, empty] = text.split(':');
    fields.set(Number(number), v.parse(field, { number: Number(number), name, type, shape, empty }));
  }
  parsed.set(message, fields);
  return fields;
}

/** The message of a kind; null when it is not built in. */
export function typeOfKind(apiVersion: string, kind: string): string | null {
  const [version = '', group = 'core'] = apiVersion.split('/').reverse();
  // apps.openshift.io is not apps.
  if (group.includes('.') && !group.endsWith('.k8s.io')) return null;
  const folder = group === 'internal.apiserver.k8s.io' ? 'apiserverinternal' : group.replace(/\..*/, '');
  return [`${folder}.${version}.${kind}`, `meta.v1.${kind}`].find((name) => name in described) ?? null;
}
