import { isDeepStrictEqual } from 'node:util';
import {
  type DecodedValue,
  type Encoded,
  type FormatName,
  formatName,
  MAX_DECODED,
  MAX_UNASKED,
  type Obstacle,
  type ValueFact,
  type ValuePreview,
  type ValueStart,
} from '@shared/contract/values';
import { MASK } from '@shared/values/secrets';
import { asBuffer } from '../../base/bytes/buffer';
import { maskedValue, NO_KEY } from '../../base/secrets/verdict';
import type { Context } from '../format/format';
import { fieldsAt, wholeFieldAt } from '../format/fields';
import { judgedKey, previewOf, textOf } from '../format/preview';
import { check } from '../languages/languages';
import { compile } from '../schemas/compile';
import { obstacleOf, wrap } from './saving';
import { startOf } from './start';
import { factOf, stepBy, unwrap, type Unwrapped } from './steps';
import { formats } from './table';

/** A value with what is known about its key. */
export interface Subject extends Context {
  readonly key?: Uint8Array;
  readonly value: Uint8Array;
}
interface Stepped extends Subject {
  readonly steps: readonly FormatName[];
}
/** How far to decode; see `values.decode` of the contract. */
export interface Extent {
  readonly further: boolean;
  readonly anySize?: boolean | undefined;
}

/** Up to this size a format is tried before it is offered. Bytes. */
const TRIED = 64 * 1024;
const READINGS = ['time', 'uuid', 'number'] as const;

const found = (subject: Subject) => unwrap(asBuffer(subject.value), [], true, subject);
const asked = (subject: Stepped, further = false) =>
  unwrap(asBuffer(subject.value), subject.steps, further, subject);

/** The stored bytes in place of a content that is too large to show without a request. */
function heldBack(unwrapped: Unwrapped): Unwrapped {
  const [first] = unwrapped.steps;
  if (!first || unwrapped.content.length <= MAX_UNASKED) return unwrapped;
  return { steps: [], content: first.from, stopped: { format: first.name, why: 'unasked' } };
}

const isSecret = (fact: ValueFact | null) => fact?.is === 'object' && fact.kind === 'Secret';

/** `shown` without its secrets; null when it has none. In any other form than the one that was `found`, a secret hides all of it. */
function maskedOf(
  shown: Buffer,
  { content }: Unwrapped,
  fact: ValueFact | null,
  key: Uint8Array = NO_KEY,
): string | null {
  const judged = judgedKey(key, fact);
  const masked = maskedValue(judged, content) ?? (isSecret(fact) ? MASK : null);
  if (shown.equals(content)) return masked;
  if (masked !== null) return MASK;
  // A format that the user chose may bring out more. Binary bytes would only be judged by their words again.
  return textOf(shown) === null ? null : maskedValue(judged, shown);
}

/** What `startOrDecode` has unwrapped, until `decode` goes on with it. */
let begun: { readonly subject: Subject; readonly unwrapped: Unwrapped } | null = null;

/** The start of a content that has one to show (see `startOf`); otherwise as `decode`. */
function startOrDecode(subject: Stepped & Extent): ValueStart | DecodedValue {
  const unwrapped = asked(subject, subject.further);
  begun = { subject, unwrapped };
  const { steps, content } = unwrapped;
  const language = steps.at(-1)?.format.language ?? null;
  const start = heldBack(unwrapped) === unwrapped && startOf(subject.key ?? NO_KEY, content, language);
  return start && !isSecret(factOf(unwrapped, subject)) ? start : decode(subject);
}

function decode(subject: Stepped & Extent): DecodedValue {
  const isAsFound = subject.further && subject.steps.length === 0;
  const unwrapped =
    begun && isDeepStrictEqual(begun.subject, subject) ? begun.unwrapped : asked(subject, subject.further);
  begun = null;
  const { steps, content, stopped } = subject.anySize ? unwrapped : heldBack(unwrapped);
  const language = steps.at(-1)?.format.language ?? null;
  const automatic = isAsFound ? unwrapped : found(subject);
  const fact = factOf(automatic, subject);
  const masked = maskedOf(content, automatic, fact, subject.key);
  const choicesFor = (layer: Buffer) =>
    formatName.options.filter((name) =>
      layer.length > TRIED ? formats[name].detect(layer, subject) : 'to' in stepBy(name, layer, subject),
    );
  return {
    steps: steps.map(({ name }) => name),
    content: steps.length > 0 ? content : null,
    language,
    fact,
    ...(masked !== null && { masked }),
    choices: [...steps.map(({ from }) => choicesFor(from)), language ? [] : choicesFor(content)],
    readings: READINGS.flatMap((format) => {
      const step = stepBy(format, content, subject);
      return 'to' in step ? { format, text: step.to.toString() } : [];
    }),
    stopped,
  };
}

function encode(subject: Stepped & { readonly content: Uint8Array }): Encoded | Obstacle {
  const unwrapped = asked(subject);
  const obstacle = obstacleOf(unwrapped, subject);
  if (obstacle && obstacle.why !== 'recompressed') return obstacle;
  return wrap(asBuffer(subject.content), unwrapped, subject);
}

function preview(unwrapped: Unwrapped, subject: Subject): ValuePreview {
  const steps = unwrapped.steps.map(({ name }) => name);
  return previewOf(unwrapped.content, steps, factOf(unwrapped, subject), subject.key);
}

/** How long one list may keep the thread before others get their turn. Milliseconds. */
const TURN_MS = 200;

/** Reads the first subjects, at least one, until the turn is over or they have decoded to `MAX_DECODED` bytes. */
function firstOf<T>(subjects: readonly Subject[], read: (unwrapped: Unwrapped, subject: Subject) => T): T[] {
  const until = performance.now() + TURN_MS;
  const results: T[] = [];
  let bytes = 0;
  for (const subject of subjects) {
    const unwrapped = found(subject);
    results.push(read(unwrapped, subject));
    bytes += unwrapped.content.length;
    if (bytes >= MAX_DECODED || performance.now() >= until) break;
  }
  return results;
}

/** What the thread of the values does. Each takes and returns plain data. */
export const tasks = {
  decode,
  startOrDecode,
  obstacle: (subject: Stepped) => obstacleOf(asked(subject), subject),
  encode,
  check,
  compile,
  previews: (subjects: readonly Subject[]) => firstOf(subjects, preview),
  fields: ({ subjects, paths }: { subjects: readonly Subject[]; paths: readonly string[] }) =>
    firstOf(subjects, ({ content }, { key }) => fieldsAt(paths)(content, key)),
  field: ({ subjects, path }: { subjects: readonly Subject[]; path: string }) =>
    firstOf(subjects, ({ content }) => wholeFieldAt(path)(content)),
  contents: (subjects: readonly Subject[]): Uint8Array[] => firstOf(subjects, ({ content }) => content),
};

export type TaskName = keyof typeof tasks;
export type TaskInput<N extends TaskName> = Parameters<(typeof tasks)[N]>[0];
export type TaskOutput<N extends TaskName> = ReturnType<(typeof tasks)[N]>;

/** Runs a task by its name. */
export function runTask<N extends TaskName>(name: N, input: TaskInput<N>): TaskOutput<N> {
  const byName: { [Name in TaskName]: (input: TaskInput<Name>) => TaskOutput<Name> } = tasks;
  return byName[name](input);
}
