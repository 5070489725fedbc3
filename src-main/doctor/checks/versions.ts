import type { Evidence } from '@shared/contract/doctor';
import { bypassesRanges } from '@shared/etcd/known-bugs';
import { compareMinors } from '@shared/etcd/versions';
import type { Facts } from '../facts/facts';
import { type Check, eachStatus, orFine, seen } from './check';

/** Support for 3.4 ended in May 2026. */
const OLDEST_SUPPORTED = '3.5';

/** The versions that the members tell, each once. */
export function versionsOf({ members }: Facts): string[] {
  return [...new Set(members.flatMap(({ status }) => status?.version ?? []))].sort();
}

export const mixedVersions: Check = (facts) => {
  const level = versionsOf(facts).length > 1 ? 'warning' : 'ok';
  return eachVersion(facts, (name, names) => seen(level, 'version', { name, names }));
};

export const downgrade: Check = (facts) => {
  const told = facts.members.flatMap(({ status }) => status ?? []);
  if (told.length > 0 && told.every((status) => status.downgrade === null)) return 'oldEtcd';
  const targets = new Set(
    told.flatMap((status) => (status.downgrade?.enabled ? status.downgrade.target : [])),
  );
  const found = [...targets].map((name) => seen('warning', 'downgrade', { name }));
  return told.length === 0 ? eachStatus(facts, () => []) : orFine(facts, found, seen('ok', 'noDowngrade'));
};

export const support: Check = (facts) =>
  eachVersion(facts, (name) => {
    if (compareMinors(name, OLDEST_SUPPORTED) < 0) return seen('warning', 'ended', { name });
    return bypassesRanges(name) ? seen('warning', 'bypass', { name }) : seen('ok', 'supported', { name });
  });

function eachVersion(facts: Facts, judge: (version: string, members: string[]) => Evidence): Evidence[] {
  const running = (version: string) =>
    facts.members.flatMap(({ name, status }) => (status?.version === version ? name : []));
  return [...versionsOf(facts).map((each) => judge(each, running(each))), ...eachStatus(facts, () => [])];
}
