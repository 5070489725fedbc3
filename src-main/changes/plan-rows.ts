import type { PlanRow, RowKind, RowValues } from '@shared/contract/changes';
import { valueForWindow } from '../base/bytes/value-for-window';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import type { ListSource } from '../base/list';
import { EventLoopYielder } from '../base/scheduling/slices';
import { isNamedSecret, maskedValue } from '../base/secrets/verdict';
import { hexId } from '../etcd/ids';
import type { Values } from '../values/values';
import { readKey } from './cluster/lookup';
import type { Plan } from './plan';
import { type Content, holds, type Previous, type Row } from './rows/row';

type Side = Pick<Previous, 'value' | 'size' | 'lease'>;

/** A list shows no preview of a larger value, so that a page of rows stays small. Bytes. */
const PREVIEWED_BYTES = 128 * 1024;

const leaseOf = ({ lease }: Pick<Content, 'lease'>) => (lease === 0n ? null : hexId(lease));

/** The indexes of a plan's rows of some kinds. Its version grows when rows are checked. */
export class PlanList implements ListSource<number> {
  readonly dropped = 0;
  version = 0;
  readonly #indexes: Uint32Array;
  readonly #changes: Disposable;

  constructor(
    readonly plan: Plan,
    kinds: readonly RowKind[],
  ) {
    const { rows } = plan.planned.draft;
    this.#indexes = rows.where((index) => kinds.includes(rows.kindAt(index)));
    this.#changes = plan.state.onChange(() => this.version++);
  }

  get length(): number {
    return this.#indexes.length;
  }

  rows(from: number, to: number): number[] {
    return [...this.#indexes.subarray(from, to)];
  }

  onChange(listener: () => void): Disposable {
    return this.plan.state.onChange(listener);
  }

  dispose(): void | Promise<void> {
    return this.#changes.dispose();
  }
}

/** An equal row stores its value only once. */
function sidesOf({ before, after }: Row, kind: RowKind): [Side | null, Side | null] {
  return [before, kind === 'equal' ? before : after && { ...after, size: after.value.length }];
}

/** Rows as a window shows them, with secrets masked. */
export async function shownRows(
  plan: Plan,
  indexes: readonly number[],
  values: Pick<Values, 'previews'>,
  signal?: AbortSignal,
): Promise<PlanRow[]> {
  const connection = plan.planned.target?.connection;
  const [shown, yielder]: [PlanRow[], EventLoopYielder] = [[], new EventLoopYielder()];
  const previewed: { key: Uint8Array; value: Uint8Array; side: NonNullable<PlanRow['before']> }[] = [];
  for (const index of indexes) {
    const { rows } = plan.planned.draft;
    const [row, kind] = [rows.at(index), rows.kindAt(index)];
    const [key, from] = [new Uint8Array(row.key), row.from && new Uint8Array(row.from.key)];
    const [before = null, after = null] = sidesOf(row, kind).map((stored) => {
      if (!stored) return null;
      const side = { preview: null, size: stored.size, lease: leaseOf(stored) };
      if (stored.value && stored.size <= PREVIEWED_BYTES)
        previewed.push({ key: secretName(row, stored.value), value: new Uint8Array(stored.value), side });
      return side;
    });
    shown.push({ index, kind, key, from, isChecked: rows.is(index, 'checked'), before, after });
    if (yielder.isDue) await yielder.yieldNow(signal);
  }
  const previews = connection ? await values.previews(connection, previewed, signal) : [];
  for (const [at, { side }] of previewed.entries()) side.preview = previews[at] ?? null;
  return shown;
}

/** A value that is secret by its old name stays hidden when it is renamed. */
function secretName({ key, from }: Row, value: Uint8Array): Uint8Array {
  return new Uint8Array(from && isNamedSecret(from.key, value) ? from.key : key);
}

/** A previous value that is not kept is read from the cluster. */
export async function rowValues(plan: Plan, index: number, signal?: AbortSignal): Promise<RowValues> {
  const { target, draft } = plan.planned;
  if (index >= draft.rows.length) throw new Failure('CHANGE_GONE', {});
  const row = draft.rows.at(index);
  const whole = async (key: Uint8Array, side: Side | null) => {
    const read =
      side?.value === null && target ? await readKey(target, key, 0n, signal ? { signal } : {}) : null;
    const value = side?.value ?? read?.result?.value;
    if (!side || !value) return null;
    const masked = maskedValue(secretName(row, value), value);
    return { value: valueForWindow(value), lease: leaseOf(side), ...(masked !== null && { masked }) };
  };
  const kind = draft.rows.kindAt(index);
  const valuesOf = async (key: Uint8Array, sides: readonly [Side | null, Side | null]) => ({
    key: new Uint8Array(key),
    before: await whole(key, sides[0]),
    after: await whole(key, sides[1]),
  });
  const values = await valuesOf(row.key, sidesOf(row, kind));
  const { from } = row;
  if (kind !== 'collision' || !from?.before || holds(from.before, row.after)) return values;
  return { ...values, from: await valuesOf(from.key, sidesOf({ ...from, from: null }, kind)) };
}
