import { toText } from '@shared/bytes';
import type { PlanRow } from '@shared/contract/changes';
import type { KeyFile, KeySource } from '@shared/contract/sources';
import type { EngineClient } from '../../src-main/control/client';
import { type Reach, withConnections } from '../clusters/with-connection';
import type { Invocation, Run } from '../frame/action';
import { CommandError, FINDING, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { inputFile } from './files';
import { type PrefixPlace, readPlace } from './place';
import { countsOf, DIFFERENCES, differencesIn, differingRows, makePlan, SIGNS } from './plan';
import { type ShownValue, valueShower } from './shown-value';
import { alignedFile, type FileOptions, fileSource, readSource } from './sources';
import { changedLines } from './value-lines';

const words = texts.keys;

interface DiffOptions extends FileOptions {
  readonly keysOnly?: boolean;
  readonly showSecrets?: boolean;
}

type Values = Record<'before' | 'after', ShownValue | null>;

/** Rows whose values are fetched at the same time. */
const AT_ONCE = 16;

export const diff: Run<DiffOptions> = async (invocation) => {
  const { args, options, output, signal } = invocation;
  const [a, b] = await sidesOf(args, invocation);
  return withConnections(invocation, async (engine, reach) => {
    const before = await sourceOf(a, b, engine, reach, invocation);
    const after = await sourceOf(b, a, engine, reach, invocation);
    const plan = await makePlan(engine, { kind: 'diff', before, after }, invocation);
    const showsSecrets = options.showSecrets ?? false;
    const showBefore = valueShower(engine, before, showsSecrets);
    const showAfter = valueShower(engine, after, showsSecrets);
    const valuesOf = async ({ index, key }: PlanRow): Promise<Values | null> => {
      if (options.keysOnly) return null;
      const values = await engine.changes.values({ plan: plan.plan, index }, { signal });
      return { before: await showBefore(key, values.before), after: await showAfter(key, values.after) };
    };
    for await (const rows of differingRows(engine, plan, signal))
      for (let from = 0; from < rows.length; from += AT_ONCE) {
        const some = rows.slice(from, from + AT_ONCE);
        const values = await Promise.all(some.map(valuesOf));
        for (const [at, row] of some.entries()) print(row, values[at] ?? null, invocation);
      }
    const counts = countsOf(plan);
    if (output.isJson) output.json(counts);
    else output.note(words.counts(counts));
    return differencesIn(plan) === 0 ? FINE : FINDING;
  });
};

type Side = PrefixPlace | KeyFile;

async function sidesOf([a = '', b = '']: readonly string[], invocation: Invocation): Promise<[Side, Side]> {
  if (a === '-' && b === '-') throw new CommandError('USAGE', words.stdinTwice);
  const sideOf = async (typed: string) => {
    const place = readPlace(typed);
    return place.kind === 'file' ? inputFile(place.path, invocation) : place;
  };
  return [await sideOf(a), await sideOf(b)];
}

async function sourceOf(
  side: Side,
  other: Side,
  engine: EngineClient,
  reach: Reach,
  invocation: Invocation<DiffOptions>,
): Promise<KeySource> {
  if ('prefix' in side) return readSource(engine, reach, side, invocation);
  // Two files are compared by the whole names of their keys.
  if (!('prefix' in other)) return fileSource(engine, side, invocation);
  return alignedFile(engine, side, other.prefix, invocation);
}

function print(row: PlanRow, values: Values | null, { output }: Invocation): void {
  const [kind, key] = [DIFFERENCES[row.kind], toText(row.key)];
  const { before, after } = values ?? {};
  const isMasked = [before, after].some((side) => side?.isMasked);
  if (output.isJson) {
    const escaped = { before: before?.escaped ?? null, after: after?.escaped ?? null, isMasked };
    output.json({ kind, key, ...(values && escaped) });
    return;
  }
  output.line(`${SIGNS[kind]} ${key}`);
  if (!values) return;
  const unseen = isMasked ? words.hiddenDifference : words.binaryDifference;
  const lines =
    before?.text === after?.text ? [unseen] : changedLines(before?.text ?? null, after?.text ?? null);
  output.line(lines.map((line) => `    ${line}`).join('\n'));
}
