import type { CheckId, Evidence, Finding } from '@shared/contract/doctor';
import { t, type TextsIn } from '../../../i18n/text';

export type RemedyButton = TextsIn<'doctor.button'>;

/** What to do about a finding: in words, as a button of the window, and as a command for a shell. */
export interface Remedy {
  readonly text: string;
  readonly button: RemedyButton;
  readonly command: string | null;
}

const STATUS = 'etcdctl endpoint status --cluster --write-out=table';
const HEALTH = 'etcdctl endpoint health --cluster';
const MEMBERS = 'etcdctl member list --write-out=table';

/** Each etcdctl command only looks, because a shell's etcdctl may lead to another cluster. */
const means: Readonly<Record<CheckId, readonly [RemedyButton, string?]>> = {
  reachable: ['overview', HEALTH],
  leader: ['overview', STATUS],
  agreement: ['overview', MEMBERS],
  tolerance: ['overview', MEMBERS],
  'even-count': ['overview', MEMBERS],
  learners: ['overview', MEMBERS],
  unstarted: ['overview', MEMBERS],
  lag: ['overview', STATUS],
  apply: ['metrics', STATUS],
  elections: ['metrics', STATUS],
  peers: ['overview', MEMBERS],
  alarms: ['storage', 'etcdctl alarm list'],
  hashes: ['storage', 'etcdctl endpoint hashkv --cluster'],
  reads: ['overview', HEALTH],
  quota: ['compact', 'quorate compact'],
  'free-space': ['defragment', 'quorate defrag'],
  growth: ['storage', 'quorate compact'],
  compaction: ['compact', 'quorate compact'],
  prefixes: ['storage', 'quorate compact'],
  'log-sync': ['metrics'],
  commit: ['metrics'],
  'round-trip': ['metrics'],
  'slow-calls': ['metrics'],
  'failed-calls': ['metrics', HEALTH],
  'failed-proposals': ['metrics', STATUS],
  'slow-watchers': ['metrics'],
  'open-files': ['metrics'],
  certificates: ['overview', 'openssl x509 -noout -dates -in FILE'],
  'certificate-names': ['overview', 'openssl x509 -noout -ext subjectAltName -in FILE'],
  'mixed-versions': ['overview', STATUS],
  downgrade: ['overview', STATUS],
  support: ['overview', STATUS],
  tls: ['overview', MEMBERS],
  auth: ['access', 'etcdctl auth status'],
  roles: ['access', 'etcdctl role list'],
};

/** What helps against each reason why a check could not be made. */
const againstUnknown: Partial<
  Record<Evidence['kind'], readonly [TextsIn<'doctor.unknownRemedy'>, RemedyButton]>
> = {
  notAsked: ['notAsked', 'overview'],
  hidesStatus: ['hidesStatus', 'overview'],
  ownRolesOnly: ['hidesStatus', 'access'],
  noMetrics: ['noMetrics', 'metrics'],
  assumedQuota: ['noMetrics', 'metrics'],
  quotaUnknown: ['noMetrics', 'metrics'],
};

/** The option by which a command of Quorate finds the cluster. A name that a shell would read differently is left to the user. */
export function targetOption(option: 'connection' | 'endpoints', value: string): string {
  return `--${option}=${/^[\p{L}\d_.:/,-]+$/u.test(value) ? value : option.toUpperCase()}`;
}

/** null for a finding that is good. `target` is from `targetOption`. */
export function remedyOf({ check, level, evidence: [first] }: Finding, target: string): Remedy | null {
  if (level === 'ok') return null;
  if (level === 'unknown') {
    const kind = first?.failure?.code === 'PERMISSION_DENIED' ? 'hidesStatus' : (first?.kind ?? 'untold');
    const [text, button] = againstUnknown[kind] ?? ['noAnswer', 'overview'];
    return { text: t(`doctor.unknownRemedy.${text}`), button, command: null };
  }
  const needsDefragmenting = first?.freeBytes !== undefined;
  const [button, command = null] = means[needsDefragmenting ? 'free-space' : check];
  return {
    text: t(needsDefragmenting ? 'doctor.defragmentFirst' : `doctor.remedy.${check}`),
    button,
    command: command?.startsWith('quorate') ? `${command} ${target}` : command,
  };
}
