import { delimiter, dirname } from 'node:path';
import { foreignVariables } from '@shared/contract/identity-variables';
import { isRunning } from '@shared/local/running';
import { withEngine } from '../../src-main/control/client';
import { t } from '../../src-renderer/i18n/text';
import type { Run } from '../frame/action';
import { FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { clusterOfShell, refuseStopped } from './choose-cluster';
import { chooseConnection } from './choose-connection';
import { confirmUnguarded } from './confirm-unguarded';
import { readFlags } from './connection-flags';
import type { ConnectionOptions } from './connection-options';
import { shellLines, usersShell } from './shell-syntax';
import { connect, knownTo } from './with-connection';
import type { Shell } from './words';

interface Options extends ConnectionOptions {
  readonly shell?: Shell;
  readonly yes?: boolean;
}

/** Prints a password only if the user gave it, or it is a local cluster's. Otherwise etcdctl asks for it. */
export const env: Run<Options> = async (invocation) => {
  const { options, output, signal } = invocation;
  const { saved, password, variables, etcdctl, notes } = await withEngine(async (engine) => {
    const known = await knownTo(engine, signal);
    // The variables are what this command replaces, so they do not keep a shell from a cluster that has started since.
    const running = known.clusters.filter(isRunning);
    const hasOwn = known.project?.cluster !== undefined;
    const isLocal = options.endpoints === undefined && (running.length > 0 || hasOwn);
    const flags = readFlags(options, isLocal ? {} : process.env);
    const choice = chooseConnection(
      known,
      options,
      flags,
      !hasOwn && clusterOfShell(running, process.env) ? process.env : {},
    );
    if (choice.cluster) refuseStopped(choice.cluster);
    const connection = await connect(engine, choice);
    const found = await engine.etcdctl.environment({ connection }, { signal });
    const own = connection.kind === 'local' ? await engine.local.password(connection, { signal }) : null;
    const given = choice.user === null ? null : choice.password;
    return { ...found, saved: choice.saved, password: own?.password ?? given };
  });
  await confirmUnguarded(saved, invocation);
  const all = {
    ...variables,
    ...(password !== null && { ETCDCTL_PASSWORD: password }),
    ...pathTo(etcdctl),
  };
  const stale = foreignVariables(all).filter((name) => name in process.env);
  const shell = options.shell ?? usersShell(process.env, process.platform);
  await output.result({ variables: all, unset: stale }, () => shellLines(shell, all, stale).join('\n'));
  if (password === null && 'ETCDCTL_USER' in variables) output.note(texts.clusters.env.noPassword);
  for (const note of notes) {
    if (note.kind === 'missing') output.note(texts.clusters.env.noEtcdctl);
    if (note.kind === 'serverName') output.note(t('terminal.note.serverName', note));
    if (note.kind === 'namespace') output.note(t('terminal.note.namespace', note));
    if (note.kind === 'throughEngine') output.note(t('terminal.note.throughEngine'));
  }
  return FINE;
};

/** An etcdctl that Quorate has downloaded is on no PATH. */
function pathTo(etcdctl: string | null): { PATH?: string } {
  const folders = process.env['PATH']?.split(delimiter) ?? [];
  if (etcdctl === null || folders.includes(dirname(etcdctl))) return {};
  return { PATH: [dirname(etcdctl), ...folders].join(delimiter) };
}
