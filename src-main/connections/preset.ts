import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { PresetReason } from '@shared/contract/base/reasons';
import type { Certificates, TlsOptions } from '@shared/contract/connections';
import { presetCommand, presetFiles } from '@shared/contract/kubernetes-presets';
import { truncated } from '../base/bytes/truncate';
import { Failure } from '../base/failure';
import { linkedAbort } from '../etcd/signals';
import type { OpenRoute } from '../routes/carrier/route';

/** The exit code of a shell or of `env` when there is no such program. */
const NOT_FOUND = 127;
/** Leaves time for a sudo that asks for a second factor on a phone. Milliseconds. */
const LIMIT_MS = 60_000;

/**
 * Reads the certificates of a Kubernetes preset on the route's SSH host. Runs nothing unless the user has agreed.
 * Fails with PRESET_FAILED, and as the route does.
 */
export async function readPreset(
  { kind, sudoAgreed }: NonNullable<TlsOptions['preset']>,
  route: Pick<OpenRoute, 'exec'>,
  sudoPassword: string | undefined,
  signal: AbortSignal,
): Promise<Certificates> {
  const refuse = (reason: PresetReason) =>
    new Failure('PRESET_FAILED', { folder: presetFiles[kind].folder, reason });
  if (!sudoAgreed) throw refuse({ kind: 'not-agreed' });
  // `env` works in every shell, and the C locale keeps the messages in English.
  const run = async (sudo: string, input = '') => {
    const limit = linkedAbort(signal);
    const timer = setTimeout(() => limit.abort(), LIMIT_MS);
    try {
      return await route.exec(`env LC_ALL=C ${sudo}${presetCommand(kind)}`, { input, signal: limit.signal });
    } catch (error) {
      throw limit.signal.aborted && !signal.aborted ? refuse({ kind: 'no-answer' }) : error;
    } finally {
      clearTimeout(timer);
      void limit.dispose();
    }
  };
  const asked = await (sudoPassword === undefined
    ? run('sudo -n ')
    : run("sudo -S -p '' ", `${sudoPassword}\n`));
  // A host that is used as root may have no sudo.
  const { code, stdout, stderr } = asked.code === NOT_FOUND ? await run('') : asked;
  if (code !== 0) throw refuse(reasonIn(stderr));
  const [ca, cert, key] = stdout
    .toString()
    .split(/^==> .+ <==$/m)
    .slice(1);
  if (ca === undefined || cert === undefined || key === undefined || !belongTogether(ca, cert, key))
    throw refuse({ kind: 'unusable' });
  return { ca, cert, key };
}

function reasonIn(stderr: string): PresetReason {
  if (/incorrect password|try again|authentication failed/i.test(stderr)) return { kind: 'password-refused' };
  if (/(?:password|authentication) is required/i.test(stderr)) return { kind: 'password-needed' };
  if (stderr.includes('No such file')) return { kind: 'missing' };
  const detail = truncated(stderr.trim().replaceAll('\n', ' '));
  return detail === '' ? { kind: 'no-answer' } : { kind: 'said', detail };
}

function belongTogether(ca: string, cert: string, key: string): boolean {
  try {
    new X509Certificate(ca);
    return new X509Certificate(cert).checkPrivateKey(createPrivateKey(key));
  } catch {
    return false;
  }
}
