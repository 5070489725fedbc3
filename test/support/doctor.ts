import type { ConnectionSpec } from '@shared/contract/connections';
import type { HealthReport } from '@shared/contract/doctor';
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
