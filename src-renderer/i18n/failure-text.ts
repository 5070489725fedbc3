import { toText } from '@shared/bytes';
import type { FailureValue } from '@shared/contract/base/failures';
import type { ConnectionReason, HostAction } from '@shared/contract/base/reasons';
import { mixedEndpoints } from '@shared/contract/members';
import { failureOf, TransportLost } from '../rpc/failure';
import { namedOf } from './failure-words';
import { canStepBack } from '@shared/etcd/versions';
import { inTurn } from './list';
import { problemText } from './problem-text';
import { type Named, t, type TextKey } from './text';

/** What happened, and what to do next, one sentence each. */
export interface FailureText {
  readonly what: string;
  readonly next: string;
}

/** Turns an expected failure into words of the user's language. */
export function failureText(failure: FailureValue): FailureText {
  const named = 'because' in failure.data ? withCauses(failure) : namedOf(failure);
  const problems = failure.code === 'CLUSTER_FILE_INVALID' ? failure.data.problems.map(problemText) : [];
  return { what: [t(whatKey(failure), named), ...problems].join('\n'), next: t(nextKey(failure), named) };
}

/** Of a failure that is made of others, with what happened to each. */
function withCauses(failure: FailureValue): Named {
  const parts = 'because' in failure.data ? failure.data.because : [];
  return { ...namedOf(failure), because: inTurn(parts.map((part) => failureText(part).what)) };
}

/** The same for whatever was thrown: a lost transport and a bug have their sentences too. */
export function errorText(error: unknown): FailureText {
  const failure = failureOf(error);
  if (failure) return failureText(failure);
  const kind = error instanceof TransportLost ? 'linkLost' : 'unexpected';
  return { what: t(`failures.${kind}.what`), next: t(`failures.${kind}.next`) };
}

/** What `errorText` says, as one text. */
export function failureSentence(error: unknown): string {
  const { what, next } = errorText(error);
  return inTurn([what, next]);
}

/** Whether an error reads the same as one that is already shown. */
export function repeats(error: unknown, shown: unknown): boolean {
  return Boolean(error) && Boolean(shown) && failureSentence(error) === failureSentence(shown);
}

/** Everything known about an error, for whoever fixes it: the code with its data, or the stack. */
export function errorDetails(error: unknown): string {
  const failure = failureOf(error);
  if (failure) return `${failure.code} ${JSON.stringify(failure.data, bytesAsText, 2)}`;
  if (error instanceof Error) return error.stack ?? `${error.name}: ${error.message}`;
  return typeof error === 'string' ? error : JSON.stringify(error);
}

function bytesAsText(_name: string, value: unknown): unknown {
  return value instanceof Uint8Array ? toText(value) : value;
}

/** What happened: the sentence of its code, or one of several where its data changes the wording. */
function whatKey(failure: FailureValue): TextKey {
  if (isMixed(failure)) return 'failures.DIFFERENT_CLUSTERS.mixed';
  if (isHttpStatus(failure)) return 'failures.NOT_ETCD.http';
  if (isOnlyHttp(failure)) return 'failures.NOT_ETCD.onlyHttp';
  if (isUnnamed(failure)) return 'failures.CERTIFICATE_OTHER_NAME.unnamed';
  if (failure.code === 'NOT_FOUND') return `failures.NOT_FOUND.${failure.data.what}`;
  if (failure.code === 'ALERT_BLIND') return `failures.ALERT_BLIND.${failure.data.spot}`;
  if (failure.code === 'IMPORT_REFUSED') return `failures.IMPORT_REFUSED.${failure.data.why}`;
  if (failure.code === 'SCHEMA_REFUSED') return `failures.SCHEMA_REFUSED.${failure.data.why}`;
  if (failure.code === 'NOT_PERMITTED') return `failures.NOT_PERMITTED.${failure.data.action}`;
  if (failure.code === 'TOO_MANY_GRANTS') return `failures.TOO_MANY_GRANTS.${failure.data.of}`;
  if (failure.code === 'NO_ENDPOINT' && failure.data.endpoints.length === 0)
    return 'failures.NO_ENDPOINT.none';
  if (failure.code === 'CERTIFICATE_UNREADABLE')
    return `failures.CERTIFICATE_UNREADABLE.${failure.data.part}`;
  if (failure.code === 'ETCD_ERROR' && failure.data.message === '') return 'failures.ETCD_ERROR.bare';
  if (failure.code === 'NO_LEADER' && failure.data.endpoint === '') return 'failures.NO_LEADER.unnamed';
  if (failure.code === 'BAD_INPUT' && failure.data.field === '') return 'failures.BAD_INPUT.whole';
  if (failure.code === 'FLAG_REFUSED' && failure.data.reason !== 'set-by-app')
    return `failures.FLAG_REFUSED.${failure.data.reason}`;
  if (failure.code === 'REQUEST_TOO_LARGE' && failure.data.key) return 'failures.REQUEST_TOO_LARGE.ofKey';
  if (failure.code === 'PORT_TAKEN' && failure.data.by !== null) return 'failures.PORT_TAKEN.byCluster';
  if (failure.code === 'NODE_PORT_TAKEN') {
    if (failure.data.by !== null) return 'failures.NODE_PORT_TAKEN.byCluster';
    if (failure.data.pid !== null) return 'failures.NODE_PORT_TAKEN.byProcess';
  }
  if (failure.code === 'SNAPSHOT_UNUSABLE' && failure.data.reason !== null)
    return 'failures.SNAPSHOT_UNUSABLE.because';
  if (failure.code === 'ETCD_MISSING' && failure.data.version !== null)
    return 'failures.ETCD_MISSING.versioned';
  if (failure.code === 'ENDPOINT_UNREACHABLE' && failure.data.reason.kind === 'not-running')
    return 'failures.ENDPOINT_UNREACHABLE.notRunning';
  if (failure.code === 'TLS_MISMATCH' && failure.data.speaks === 'tls')
    return 'failures.TLS_MISMATCH.speaksTls';
  if (failure.code === 'CERTIFICATE_EXPIRED' && failure.data.reason === 'not-yet-valid')
    return 'failures.CERTIFICATE_EXPIRED.notYet';
  if (namesNoRevision(failure)) return 'failures.REVISION_COMPACTED.unnamed';
  if (failure.code === 'REVISION_COMPACTED' && failure.data.compacted !== null)
    return 'failures.REVISION_COMPACTED.upTo';
  if (failure.code === 'PERMISSION_DENIED') {
    if (isStatusKept(failure)) return 'failures.PERMISSION_DENIED.status';
    if (failure.data.user === null) return 'failures.PERMISSION_DENIED.nobody';
  }
  return `failures.${failure.code}.what`;
}

/** What to do next: the advice of its code, or one of several where its data changes it. */
function nextKey(failure: FailureValue): TextKey {
  if (isMixed(failure)) return 'failures.DIFFERENT_CLUSTERS.nextMixed';
  if (isHttpStatus(failure)) return 'failures.NOT_ETCD.nextHttp';
  if (isOnlyHttp(failure)) return 'failures.NOT_ETCD.nextOnlyHttp';
  if (isUnnamed(failure)) return 'failures.CERTIFICATE_OTHER_NAME.nextUnnamed';
  if (failure.code === 'CERTIFICATE_REFUSED' && failure.data.detail === 'unsupported name constraint type')
    return 'failures.CERTIFICATE_REFUSED.nextUnsupported';
  if (isStatusKept(failure)) return 'failures.PERMISSION_DENIED.nextStatus';
  if (failure.code === 'PERMISSION_DENIED' && failure.data.permitted)
    return failure.data.permitted.length > 0
      ? 'failures.PERMISSION_DENIED.nextParts'
      : 'failures.PERMISSION_DENIED.nextNone';
  if (namesNoRevision(failure)) return 'failures.REVISION_COMPACTED.nextUnnamed';
  if (failure.code === 'REVISION_COMPACTED' && failure.data.compacted !== null)
    return 'failures.REVISION_COMPACTED.nextFrom';
  if (failure.code === 'NO_ENDPOINT' && failure.data.endpoints.length === 0)
    return 'failures.NO_ENDPOINT.nextNone';
  if (failure.code === 'ANSWER_TOO_LARGE' && failure.data.action === 'Watch')
    return 'failures.ANSWER_TOO_LARGE.nextWatch';
  if (failure.code === 'ENDPOINT_UNREACHABLE') return nextOf(failure.data.reason);
  if (failure.code === 'IMPORT_REFUSED') return `failures.IMPORT_REFUSED.next-${failure.data.why}`;
  if (failure.code === 'SCHEMA_REFUSED') return `failures.SCHEMA_REFUSED.next-${failure.data.why}`;
  if (failure.code === 'UNSUPPORTED_HERE') return instead[failure.data.action];
  if (failure.code === 'NODE_PORT_TAKEN' && failure.data.by !== null)
    return 'failures.NODE_PORT_TAKEN.nextCluster';
  if (failure.code === 'REQUEST_TOO_LARGE' && failure.data.key) return 'failures.REQUEST_TOO_LARGE.nextOfKey';
  if (failure.code === 'NODE_DATA_GONE') return ofLost[failure.data.others];
  if (failure.code === 'TLS_MISMATCH' && failure.data.speaks === 'tls')
    return 'failures.TLS_MISMATCH.nextTls';
  if (failure.code === 'ETCD_CHANGE_HALTED' && failure.data.isBack)
    return 'failures.ETCD_CHANGE_HALTED.nextBack';
  if (failure.code === 'ETCD_DOWNGRADE' && canStepBack(failure.data.written, failure.data.version))
    return 'failures.ETCD_DOWNGRADE.nextDown';
  return `failures.${failure.code}.next`;
}

/** An HTTP status does not prove that no etcd is behind the address. */
function isHttpStatus(failure: FailureValue): boolean {
  return failure.code === 'NOT_ETCD' && failure.data.found.kind === 'said';
}

/** It may well be another port of etcd. */
function isOnlyHttp(failure: FailureValue): boolean {
  return failure.code === 'NOT_ETCD' && failure.data.found.kind === 'web';
}

/** The call asked for the latest revision, or for none, so the user has no other revision to choose. */
function namesNoRevision(failure: FailureValue): boolean {
  if (failure.code !== 'REVISION_COMPACTED' && failure.code !== 'REVISION_FUTURE') return false;
  return failure.data.revision === '' || failure.data.revision === '0';
}

function isMixed(failure: FailureValue): boolean {
  return failure.code === 'DIFFERENT_CLUSTERS' && mixedEndpoints(failure.data.clusters).length > 0;
}

/** What to do about an endpoint that cannot be reached. */
function nextOf({ kind }: ConnectionReason): TextKey {
  if (kind === 'not-running') return 'failures.ENDPOINT_UNREACHABLE.nextNotRunning';
  if (kind === 'not-within') return 'failures.ENDPOINT_UNREACHABLE.nextSlow';
  const isNameUnknown = kind === 'host-not-found' || kind === 'host-not-found-now';
  return isNameUnknown ? 'failures.ENDPOINT_UNREACHABLE.nextNotFound' : 'failures.ENDPOINT_UNREACHABLE.next';
}

/** What to do about lost data, by how many other nodes have theirs. */
const ofLost: Readonly<Record<'none' | 'few' | 'quorum', TextKey>> = {
  none: 'failures.NODE_DATA_GONE.next',
  few: 'failures.NODE_DATA_GONE.nextFew',
  quorum: 'failures.NODE_DATA_GONE.nextQuorum',
};

/** What to do instead of an action that a system cannot do. */
const instead: Readonly<Record<HostAction, TextKey>> = {
  pause: 'failures.UNSUPPORTED_HERE.nextPause',
  resume: 'failures.UNSUPPORTED_HERE.nextPause',
  'download-etcd': 'failures.UNSUPPORTED_HERE.nextDownload',
  'install-package': 'failures.UNSUPPORTED_HERE.nextPackage',
  'open-folder': 'failures.UNSUPPORTED_HERE.nextFolder',
  'choose-file': 'failures.UNSUPPORTED_HERE.nextFile',
};

/** A member that answers this way is not failing: see `keepsStatus`. */
function isStatusKept(failure: FailureValue): boolean {
  return failure.code === 'PERMISSION_DENIED' && failure.data.action === 'Status';
}

function isUnnamed(failure: FailureValue): boolean {
  return failure.code === 'CERTIFICATE_OTHER_NAME' && failure.data.names === '';
}
