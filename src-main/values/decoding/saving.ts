import type { Encoded, EncodedOption, Obstacle } from '@shared/contract/values';
import { type Context, EncodeError, mistakeOf } from '../format/format';
import type { Step, Unwrapped } from './steps';

/**
 * Why a decoded value cannot be saved; null when it can. Each step must encode its result back to exactly the original
 * bytes.
 */
export function obstacleOf({ steps, stopped }: Unwrapped, context: Context): Obstacle | null {
  if (stopped) return { format: stopped.format, why: 'inexact' };
  const all = steps.flatMap((step): Obstacle[] => {
    if (!step.format.encode) return [{ format: step.name, why: 'one-way' }];
    if (isExact(step, context)) return [];
    return [{ format: step.name, why: step.format.compresses ? 'recompressed' : 'inexact' }];
  });
  return all.find(({ why }) => why !== 'recompressed') ?? all[0] ?? null;
}

function isExact({ format, from, to }: Step, context: Context): boolean {
  try {
    return format.encode?.(to, from, context).equals(from) === true;
  } catch {
    return false;
  }
}

/** A layer of an edit, in one choice of variants. */
interface Wrapped extends EncodedOption {
  readonly value: Buffer;
}

/** Encodes an edit from the inside out. A layer that is unchanged is never encoded again. */
export function wrap(edit: Buffer, { steps }: Unwrapped, context: Context): Encoded {
  try {
    const options = steps.reduceRight<Wrapped[]>(
      (inner, step) => inner.flatMap((each) => wrapOnce(each, step, context)),
      [{ variants: [], value: edit }],
    );
    const [first, second] = options;
    return first && !second ? { value: first.value } : { options };
  } catch (error) {
    return { mistake: mistakeOf(error) };
  }
}

function wrapOnce(
  { variants, value: content }: Wrapped,
  { format, from, to }: Step,
  context: Context,
): Wrapped[] {
  if (content.equals(to)) return [{ variants, value: from }];
  if (!format.encode) throw new EncodeError();
  const all = format.variants?.(content, from) ?? [];
  return all.length > 1
    ? all.map(({ variant, value }) => ({ variants: [variant, ...variants], value }))
    : [{ variants, value: format.encode(content, from, context) }];
}
