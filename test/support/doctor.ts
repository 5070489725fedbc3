import type { ConnectionSpec } from '@shared/contract/connections';
import type { CheckId, Evidence, HealthReport } from '@shared/contract/doctor';
import { openConnection } from './access';

/** An engine for one test, with a connection whose health it checks. */
export async function openDoctor(spec: Pick<ConnectionSpec, 'endpoints'> & Partial<ConnectionSpec>) {
  const { client, connection } = await openConnection(spec);
  const report = (hashes = false) => client.doctor.check({ connection, hashes });
  return { client, connection, report, troubles: async () => troublesIn(await report()) };
}

/** The level of each check that is not good. */
export function troublesIn({ findings }: Pick<HealthReport, 'findings'>): Record<string, string> {
  return Object.fromEntries(findings.flatMap(({ check, level }) => (level === 'ok' ? [] : [[check, level]])));
}

/** The troubles without that of the version, since the tests' etcd may be one that lacks a fix. */
export function besidesVersion(troubles: Record<string, string>): Record<string, string> {
  return Object.fromEntries(Object.entries(troubles).filter(([check]) => check !== 'support'));
}

/** None for a check that was left out. */
export function evidenceOf({ findings }: HealthReport, of: CheckId): Evidence[] {
  return findings.flatMap(({ check, evidence }) => (check === of ? evidence : []));
}
