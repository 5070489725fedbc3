import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isMisconfigured, needsSignIn } from '@shared/contract/base/refusals';
import type { MembersReport } from '@shared/contract/members';
import type { EngineClient } from '../../src-main/control/client';
import type { Run } from '../frame/action';
import { CommandError, FINDING, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import type { ConnectionOptions } from './connection-options';
import { membersOf, until } from './live';
import { hasQuorum, summaryOf } from './summary';
import { PasswordNeeded, withConnection } from './with-connection';

/** A local node answers much sooner, or it hangs, and then the engine knows why. Milliseconds. */
const LOCAL_ANSWER_MS = 300;
/** A new engine has given up a hung node by then. Milliseconds. */
const FIRST_ANSWER_MS = 5000;

export const status: Run<ConnectionOptions> = async (invocation) => {
  const { output, signal } = invocation;
  const { name, cluster, report } = await withConnection(invocation, async (engine, connection, choice) => {
    output.progress(texts.clusters.connection.asking(choice.name));
    const fresh = await freshReport(engine, connection, signal);
    // The system's store may refuse a password that it has saved.
    if (choice.user !== null && fresh.rows.some(({ failure }) => failure?.code === 'PASSWORD_MISSING'))
      throw new PasswordNeeded(choice.user);
    return { name: choice.name, cluster: connection.kind === 'local' ? choice.cluster : null, report: fresh };
  });
  if (!cluster) await refuseUnusable(report);
  await output.result(summaryOf(name, cluster, report), async () =>
    (await import('./status-text')).statusText(name, cluster, report),
  );
  return hasQuorum(report.health) ? FINE : FINDING;
};

async function freshReport(
  engine: EngineClient,
  connection: ConnectionRef,
  signal: AbortSignal,
): Promise<MembersReport> {
  const members = membersOf(engine, connection);
  // A remote cluster is observed only while somebody listens. This stream ends with the command.
  await members({ signal });
  const asked = engine.members.refresh({ connection }, { signal });
  if (connection.kind === 'remote') await asked;
  else await Promise.race([asked, new Promise((done) => setTimeout(done, LOCAL_ANSWER_MS))]);
  return until(members, ({ health }) => !isAsking(health), signal, FIRST_ANSWER_MS);
}

function isAsking({ headline }: MembersReport['health']): boolean {
  return headline.kind === 'asking' || headline.kind === 'connecting';
}

/** A wrong password or certificate says nothing about the quorum, so the command could not run. */
async function refuseUnusable({ health, rows }: MembersReport): Promise<void> {
  const failures = health.outage === null ? [] : rows.flatMap(({ failure }) => failure ?? []);
  const refusal = failures.find(({ code }) => needsSignIn(code) || isMisconfigured(code));
  if (!refusal) return;
  const { what, next } = (await import('../../src-renderer/i18n/failure-text')).failureText(refusal);
  const { signIn, trust } = texts.clusters.connection;
  throw new CommandError(
    refusal.code,
    what,
    needsSignIn(refusal.code) ? signIn : refusal.code === 'CERTIFICATE_UNTRUSTED' ? trust : next,
  );
}
