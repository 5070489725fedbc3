import { expect, it } from 'vitest';
import { procedures } from './procedures.fixture';

/**
 * The procedures that were checked, and write to no remote cluster. A new procedure belongs here, or is declared with `writing`.
 * Streams and the rows of lists only read. `local` and `drills` work on local clusters alone, which have no guard.
 */
const HARMLESS: Readonly<Record<string, string>> = {
};

/** These belong to a write that was admitted, or end one. They do nothing without it, and must work after the lock has closed. */
const CONTINUING: Readonly<Record<string, string>> = {
  leases: 'stopKeepAlive',
  patterns: 'stop add act restore fence',
  workload: 'stop',
};

const listed = [HARMLESS, CONTINUING].flatMap((table) =>
  Object.entries(table).flatMap(([area, names]) => names.split(/\s+/).map((name) => `${area}.${name}`)),
);

it('every procedure either declares what it writes, or is known to need no guard', () => {
  const others = procedures.filter(
    ({ name, isWriting, isStream }) => !isWriting && !isStream && !/^(local|drills)\.|\.rows$/.test(name),
  );
  expect(others.map(({ name }) => name).sort()).toEqual(listed.sort());
});
