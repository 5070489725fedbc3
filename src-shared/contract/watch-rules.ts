import * as v from 'valibot';
import { fromText } from '../bytes';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { binaryReason } from './base/reasons';

/** What happened to a key: a PUT of a new key, a PUT of an existing key, or a DELETE. */
export const keyChanges = ['created', 'modified', 'deleted'] as const;
export const keyChange = v.picklist(keyChanges);
export type KeyChangeKind = v.InferOutput<typeof keyChange>;

/** Maximum characters of each text in a condition or a rule. */
export const MAX_RULE_TEXT = 1000;
const text = v.pipe(v.string(), v.maxLength(MAX_RULE_TEXT));
const escaped = v.pipe(
  text,
  v.check((typed) => fromText(typed).ok),
);

/** The tests that compare a value with an operand. `above` and `below` compare numbers; `matches` takes a glob. */
export const comparisons = ['is', 'isNot', 'contains', 'matches', 'above', 'below'] as const;
/** `changed` needs the previous value, except for a key that is created or deleted. */
export const valueTests = ['any', 'changed', ...comparisons] as const;

/** What a filter or an alert asks of an event. All parts must hold. A deletion has the value and lease that it deleted. */
export const condition = v.object({
  /** A glob for the whole key, with `*`, `?` and sets such as `[34]`; empty for every key. */
  key: escaped,
  /** An ID in hex; null for every event. */
  lease: v.nullable(v.pipe(v.string(), v.regex(/^(any|none|[0-9a-f]{1,16})$/))),
  /** The JSON or YAML field to test, such as `spec.ports[0].name`, in decoded values of up to 1 MiB; empty for the whole value. */
  field: text,
  test: v.picklist(valueTests),
  operand: escaped,
});
export type Condition = v.InferOutput<typeof condition>;

/** Holds for every event. */
export const noCondition: Condition = { key: '', lease: null, field: '', test: 'any', operand: '' };

/** Whether a condition leaves out any event. */
export function isNarrowing({ key, lease, field, test }: Condition): boolean {
  return key !== '' || lease !== null || field !== '' || test !== 'any';
}

/** Maximum alerts of one watch. */
export const MAX_ALERTS = 16;
export const MAX_QUIET_SECONDS = 86_400;
/** An alert's command that still runs after this time is killed with its children. What it has left in the background stays. */
export const COMMAND_SECONDS = 10;

export const alertRule = v.object({
  name: v.pipe(text, v.nonEmpty()),
  changes: v.pipe(v.array(keyChange), v.maxLength(keyChanges.length)),
  condition,
  /** For this long after it fires, it only counts matches. */
  quietSeconds: v.pipe(v.number(), v.minValue(1), v.maxValue(MAX_QUIET_SECONDS)),
  notifies: v.boolean(),
  sounds: v.boolean(),
  /** A line for the shell of the engine's machine; empty for none. */
  command: text,
});
export type AlertRule = v.InferOutput<typeof alertRule>;

export const alertInfo = v.object({
  id: v.string(),
  connection: connectionRef,
  watch: v.string(),
  /** Why its watch has ended, so that it cannot fire; null while the watch goes on. */
  watchFailure: v.nullable(failureValue),
  rule: alertRule,
  /** Events that matched, including those in quiet periods. */
  matched: v.number(),
  fired: v.number(),
  /** How often its watch has skipped changes that it could have matched. Gaps within one quiet period count once. */
  gaps: v.number(),
  /** The event that fired it last. `key` is the start of its key, escaped. */
  last: v.nullable(v.object({ at: v.string(), seq: v.number(), change: keyChange, key: v.string() })),
  /** Why its command failed the last time that it ended; null when it did not. */
  commandFailure: v.nullable(binaryReason),
  /** How often it fired without its command, because that was still running. */
  commandsSkipped: v.number(),
});
export type AlertInfo = v.InferOutput<typeof alertInfo>;
