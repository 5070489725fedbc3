import {
  type DecodedValue,
  type FormatName,
  formatName,
  MAX_STEPS,
  type ValueFact,
} from '@shared/contract/values';
import { MIN_ENCODED_LENGTH } from '@shared/values/plain';
import { isJson } from '@shared/values/json';
import * as v from 'valibot';
import { checkSize, type Context, type Format, TooLarge } from '../format/format';
import { objectInJson } from '../format/preview';
import { formats } from './table';

/** One decoded layer of a value. */
export interface Step {
  readonly name: FormatName;
  readonly format: Format;
  readonly from: Buffer;
  readonly to: Buffer;
}
type Stop = NonNullable<DecodedValue['stopped']>;

export interface Unwrapped {
  readonly steps: readonly Step[];
  readonly content: Buffer;
  readonly stopped: Stop | null;
}

/** Decodes a value by the `wanted` formats, and with `further` by all that it surely has after them. Never throws. */
export function unwrap(
  value: Buffer,
  wanted: readonly FormatName[],
  further: boolean,
  context: Context,
): Unwrapped {
  const steps: Step[] = [];
  let content = value;
  while (steps.length < MAX_STEPS && !steps.at(-1)?.format.language) {
    const name = wanted[steps.length];
    const next = name ? stepBy(name, content, context) : further && sureStep(content, context);
    if (!next) break;
    if ('why' in next) return { steps, content, stopped: next };
    steps.push(next);
    content = next.to;
  }
  return { steps, content, stopped: null };
}

/** Decodes by one format, or says why that fails. */
export function stepBy(name: FormatName, from: Buffer, context: Context): Step | Stop {
  const format = formats[name];
  try {
    if (!format.detect(from, context)) return { format: name, why: 'malformed' };
    const to = format.decode(from, context);
    checkSize(to.length);
    return { name, format, from, to };
  } catch (error) {
    return { format: name, why: error instanceof TooLarge ? 'too-large' : 'malformed' };
  }
}

/** The step that is no guess. A value that names its format and is damaged stops, unless another format reads it. */
function sureStep(value: Buffer, context: Context): Step | Stop | null {
  let stop: Stop | null = null;
  for (const name of formatName.options) {
    const chance = formats[name].detect(value, context);
    const isOpenQuestion = name === 'base64' && value.length >= MIN_ENCODED_LENGTH;
    if (!chance || (chance === 'possible' && !isOpenQuestion)) continue;
    const step = stepBy(name, value, context);
    if ('to' in step) {
      if (!isOpenQuestion || hasFormat(step.to, context)) return step;
    } else if (chance === 'certain' || step.why === 'too-large') stop ??= step;
  }
  return stop;
}

const jsonData = v.pipe(v.string(), v.regex(/^[[{]/), v.check(isJson));

/** Any long word is base64 of something: only what is inside can tell. */
function hasFormat(content: Buffer, context: Context): boolean {
  const inner = sureStep(content, context);
  return (inner !== null && 'to' in inner) || v.is(jsonData, content.toString());
}

/** What a value says about itself, in any of its layers. */
export function factOf({ steps, content }: Unwrapped, context: Context): ValueFact | null {
  for (const layer of [...steps.map(({ from }) => from), content])
    for (const format of Object.values(formats)) {
      const fact = format.fact && factBy(format, layer, context);
      if (fact) return fact;
    }
  return objectInJson(content);
}

function factBy(format: Format, value: Buffer, context: Context): ValueFact | null {
  try {
    return format.detect(value, context) && (format.fact?.(value, context) ?? null);
  } catch {
    return null;
  }
}
