import type { InputReason } from '@shared/contract/base/reasons';

/** Converts a valibot issue to a reason that the window can translate. Also accepts it as a Standard Schema issue. */
export function inputReason(issue: unknown): InputReason {
  const { expected, received } = Object(issue) as Readonly<Record<string, unknown>>;
  const sent = typeof received === 'string' ? received : '';
  return typeof expected === 'string'
    ? { kind: 'other-type', expected, received: sent }
    : { kind: 'refused', received: sent };
}
