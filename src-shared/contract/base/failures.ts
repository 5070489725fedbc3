import * as v from 'valibot';
import { bytes } from './bytes';
import { changeFailures } from './failures-of-changes';
import { clusterFileFailures } from './failures-of-cluster-files';
import { historyFailures } from './failures-of-history';
import { sourceFailures } from './failures-of-sources';
import { fileFailures } from './failures-of-files';
import { routeFailures } from './failures-of-routes';
import { userFailures } from './failures-of-users';
import { memberFailures } from './failures-of-members';
import { storageFailures } from './failures-of-storage';
import { backupFailures } from './failures-of-backups';
import { snapshotFailures } from './failures-of-snapshots';
import { localFailures } from './failures-of-local';
import {
  answerReason,
  busyActions,
  connectionReason,
  inputReason,
  otherServer,
  pemReason,
  presetReason,
  shellReason,
} from './reasons';
import { writeQuestion } from './writes';

/** Keys of [key, rangeEnd) (see `keyRange`), and what a user's roles grant on all of them. */
const permittedRange = v.object({
  key: bytes,
  rangeEnd: bytes,
  access: v.picklist(['read', 'write', 'readwrite']),
});
export type PermittedRange = v.InferOutput<typeof permittedRange>;

/**
 * Every expected failure: a code with the data that its text needs. The engine throws them as `Failure`, the contract
 * carries them, and the renderer has a text for each that says what to do next.
 *
 * The engine sends no prose: reasons are codes too. Paths and names are plain strings, shown as text; so is `detail`,
 * which is what the system, a library or a server says. An `action` that is a plain string is the name of a call of
 * etcd, such as Put.
 */
const single = {
  /** The input does not match the procedure. `field` is the path of the wrong field, '' for the whole input. */
  BAD_INPUT: v.object({ field: v.string(), reason: inputReason }),
  /** The cluster, node or installation does not exist (any more). */
  NOT_FOUND: v.object({
    what: v.picklist([
      'cluster',
      'node',
      'copy',
      'etcd',
      'list',
      'connection',
      'terminal',
      'watch',
      'job',
      'recording',
    ]),
    name: v.string(),
  }),
  /** A cluster with that name exists. */
  NAME_TAKEN: v.object({ name: v.string() }),
  /** The typed name does not match the thing to be deleted. */
  NAME_MISMATCH: v.object({ expected: v.string(), typed: v.string() }),
  /** Another action on the same cluster or node is under way. */
  BUSY: v.object({ name: v.string(), action: busyActions }),
  ...localFailures,
  ...fileFailures,
  ...sourceFailures,
  ...clusterFileFailures,
  ...changeFailures,
  ...historyFailures,
  ...snapshotFailures,
  ...backupFailures,
  ...storageFailures,
  ...memberFailures,
  ...userFailures,
  ...routeFailures,
  /** No node of a drill's cluster is what an action names, such as `n7` or `follower`. */
  DRILL_NO_TARGET: v.object({ target: v.string() }),
  /** The cluster of a drill did not become healthy and reachable within a minute. */
  DRILL_NOT_READY: v.object({ name: v.string() }),
  /** A drill has reached its limit for filling, and the database still has room. */
  DRILL_FILL_LIMIT: v.object({ mib: v.number() }),
  /** A prefix has more keys, or larger ones, than the view of a pattern holds. */
  PREFIX_TOO_LARGE: v.object({ keys: v.number(), kib: v.number(), keyKib: v.number() }),
  /** A configuration's JSON Schema is broken, or takes too long. `detail` is the validator's text. */
  SCHEMA_UNUSABLE: v.object({ detail: v.string() }),
  /** The check against a configuration's JSON Schema crashed, or had to be killed. */
  SCHEMA_TOO_COMPLEX: v.object({}),
  /** `detail` is what JavaScript says. */
  REGEX_INVALID: v.object({ detail: v.string() }),
  REGEX_TOO_SLOW: v.object({ seconds: v.number() }),
  /** The revision that a search, a count or a duplicate was reading has been compacted. */
  SCAN_COMPACTED: v.object({}),
  TOO_MANY_BOOKMARKS: v.object({ limit: v.number() }),
  /** No client of a playground can take that action now. */
  NO_CLIENT: v.object({}),
  TOO_MANY_CLIENTS: v.object({ limit: v.number() }),
  /** The audience URL does not allow that call. */
  VIEW_ONLY: v.object({}),
  /** A line of a recording is wrong, or the file ends there too early. Lines count from 1. */
  RECORDING_DAMAGED: v.object({ path: v.string(), line: v.number() }),
  /**
   * The files are not a valid protobuf schema, or it cannot be saved. `detail` is the parser's message; it and `file`
   * may be empty.
   */
  SCHEMA_REFUSED: v.object({
    why: v.picklist(['syntax', 'import', 'invalid', 'no-set', 'empty', 'unreadable', 'too-large', 'full']),
    file: v.string(),
    detail: v.string(),
  }),
  /** The files cannot be imported as a recording. Nothing was saved. */
  IMPORT_REFUSED: v.object({
    why: v.picklist([
      'no-json',
      'no-raft',
      'cut',
      'gzip',
      'too-large',
      'too-many-nodes',
      'unreadable',
      'mixed',
    ]),
  }),
  /** The file was damaged, and kept as `aside`; `detail` is the message of the parser or the check. */
  FILE_SET_ASIDE: v.object({ path: v.string(), aside: v.string(), detail: v.string() }),
  /** The endpoint did not answer in time, or there was no connection to it. */
  ENDPOINT_UNREACHABLE: v.object({ endpoint: v.string(), reason: connectionReason }),
  /** Quorate itself closed the connection under a call. The server may be healthy. */
  CONNECTION_CLOSED: v.object({ endpoint: v.string() }),
  /** The call took longer than its deadline. Milliseconds. */
  DEADLINE_EXCEEDED: v.object({ endpoint: v.string(), afterMs: v.number() }),
  /** etcd answered with an error that has no code here yet. */
  ETCD_ERROR: v.object({ endpoint: v.string(), code: v.string(), message: v.string() }),
  /**
   * The cluster has no leader, or none that the asked member knows: there is no quorum, or an election is under
   * way.
   */
  NO_LEADER: v.object({ endpoint: v.string() }),
  /** etcd changes its membership only after the voters have been connected to each other for 5 s. */
  MEMBERS_NOT_CONNECTED: v.object({ endpoint: v.string() }),
  /**
   * The same, because of a member that is no node of ours: it was added elsewhere, and may never have been started. `member`
   * is its ID in hex, `url` where the others look for it.
   */
  MEMBER_ELSEWHERE_AWAY: v.object({ member: v.string(), url: v.string() }),
  /** The cluster has as many learners as its etcd allows, which is one by default. */
  TOO_MANY_LEARNERS: v.object({ endpoint: v.string() }),
  /** After `etcdctl downgrade enable`, no node with a newer etcd than `target` can join. */
  DOWNGRADE_ENABLED: v.object({ target: v.string() }),
  /** The learner has not caught up with the leader yet, so it gets no vote. */
  LEARNER_BEHIND: v.object({ endpoint: v.string() }),
  /** The asked member is a learner, which answers hardly any calls before it is promoted. */
  LEARNER: v.object({ endpoint: v.string() }),
  /** The connection's endpoints lead to different clusters. Nothing was sent. IDs are hex, and can be the same. */
  DIFFERENT_CLUSTERS: v.object({
    clusters: v.array(v.object({ clusterId: v.string(), endpoints: v.array(v.string()) })),
  }),
  /** The server there is not etcd. `found` says what it seems to be. */
  NOT_ETCD: v.object({ endpoint: v.string(), found: otherServer }),
  /** The etcd there is too old for that call. */
  TOO_OLD_FOR: v.object({ endpoint: v.string(), action: v.string() }),
  /** The endpoint's answer is malformed, or is not one that etcd would send. */
  ANSWER_UNREADABLE: v.object({ endpoint: v.string(), action: v.string(), reason: answerReason }),
  /** The endpoint's answer is larger than what is accepted, or unpacks to more. */
  ANSWER_TOO_LARGE: v.object({ endpoint: v.string(), action: v.string(), limitMib: v.number() }),
  /** An `http://` endpoint that speaks TLS, or an `https://` one that does not. */
  TLS_MISMATCH: v.object({ endpoint: v.string(), speaks: v.picklist(['tls', 'plain']) }),
  /** The server has neither TLS 1.2 nor 1.3. */
  TLS_TOO_OLD: v.object({ endpoint: v.string() }),
  /** The server's certificate is for other names than the one asked for. `names` are those it is for. */
  CERTIFICATE_OTHER_NAME: v.object({ endpoint: v.string(), asked: v.string(), names: v.string() }),
  /** The server's certificate is not valid at this time. */
  CERTIFICATE_EXPIRED: v.object({ endpoint: v.string(), reason: v.picklist(['expired', 'not-yet-valid']) }),
  /** The server's certificate was not signed by a trusted CA. */
  CERTIFICATE_UNTRUSTED: v.object({ endpoint: v.string(), detail: v.string() }),
  /** The server's certificate has another problem, such as a weak signature or the wrong key usage. */
  CERTIFICATE_REFUSED: v.object({ endpoint: v.string(), detail: v.string() }),
  /** A given certificate or key cannot be read, or is not one. */
  CERTIFICATE_UNREADABLE: v.object({
    part: v.picklist(['ca', 'certificate', 'key']),
    path: v.string(),
    reason: pemReason,
  }),
  /** The private key does not belong to the certificate. */
  CERTIFICATE_KEY_MISMATCH: v.object({ certificate: v.string(), key: v.string() }),
  /** The server wants a client certificate, and the connection has none. */
  CLIENT_CERTIFICATE_REQUIRED: v.object({ endpoint: v.string() }),
  /** The server refused our client certificate. */
  CLIENT_CERTIFICATE_REFUSED: v.object({ endpoint: v.string(), detail: v.string() }),
  /** The user's name or password is wrong. */
  AUTH_FAILED: v.object({ endpoint: v.string(), user: v.string() }),
  /** A member refused the user's token. That says nothing about the password. */
  TOKEN_REFUSED: v.object({ endpoint: v.string(), user: v.string() }),
  /** The password of the connection's user is missing: it was not saved, or its store has lost it. */
  PASSWORD_MISSING: v.object({ user: v.string() }),
  /** The saved password would go to endpoints that it was not saved for, and the user has not agreed. */
  SECRET_WITHHELD: v.object({ hosts: v.array(v.string()) }),
  /** The certificates of a Kubernetes preset could not be read on the SSH host. */
  PRESET_FAILED: v.object({ folder: v.string(), reason: presetReason }),
  /** The cluster wants a user, and the connection has none. */
  AUTH_REQUIRED: v.object({ endpoint: v.string() }),
  /** The cluster takes the client certificate's common name for the user, and has no user of that name. */
  CERTIFICATE_USER_UNKNOWN: v.object({ endpoint: v.string(), user: v.string() }),
  /** The user may not do that. `key` (escaped, as shown) is the key concerned; null when no key is. */
  PERMISSION_DENIED: v.object({
    user: v.nullable(v.string()),
    action: v.string(),
    key: v.nullable(v.string()),
    /** The parts of what was asked for that the user's roles grant, in order; absent when that is not known. */
    permitted: v.optional(v.array(permittedRange)),
  }),
  /** The key is empty. */
  KEY_EMPTY: v.object({}),
  /** The key is longer than those that a window opens. */
  KEY_TOO_LONG: v.object({ limitKib: v.number() }),
  /** There is no such key whose value or lease could be kept. */
  KEY_NOT_FOUND: v.object({ key: v.string() }),
  /** A text has an invalid escape. `position` counts characters from 0. */
  ESCAPE_INVALID: v.object({ position: v.number(), found: v.string() }),
  /** A value is larger than what a window shows. Nothing was written. */
  VALUE_TOO_LARGE: v.object({ mib: v.number(), limitMib: v.number() }),
  /** Decoding or checking values ran out of time or memory. */
  VALUE_TOO_COMPLEX: v.object({}),
  /** An edit cannot be encoded without changing more than was edited. Nothing was written. */
  VALUE_READ_ONLY: v.object({}),
  /** The request is larger than the server accepts. Bytes. */
  REQUEST_TOO_LARGE: v.object({ bytes: v.number(), key: v.optional(v.string()) }),
  /** A transaction has more operations than the server accepts. */
  TOO_MANY_OPERATIONS: v.object({ count: v.number() }),
  /** The lease does not exist: it expired, was revoked, or never existed. Hex. */
  LEASE_NOT_FOUND: v.object({ lease: v.string() }),
  /** etcd does not say which of a transaction's leases is missing. */
  SOME_LEASE_NOT_FOUND: v.object({ leases: v.number() }),
  /** A lease with that ID already exists. Hex. */
  LEASE_EXISTS: v.object({ lease: v.string() }),
  /** The time to live is longer than etcd accepts. Seconds. */
  LEASE_TTL_TOO_LARGE: v.object({ seconds: v.number() }),
  /** A renewal was answered with less than the lease's TTL. */
  LEASE_NOT_RENEWED: v.object({ seconds: v.number() }),
  /** No renewal was answered for as long as the lease lives. */
  LEASE_RENEWAL_UNANSWERED: v.object({}),
  /** A lease of `ttl` seconds was gone when a renewal got through, `seconds` after the one before. */
  LEASE_RENEWED_TOO_LATE: v.object({ ttl: v.number(), seconds: v.number() }),
  /** More keys start with the text of a search for leases than are read for it. */
  LEASE_SEARCH_TOO_WIDE: v.object({ count: v.number(), limit: v.number() }),
  /** The database has reached its quota: writes are refused until space is freed and the alarm disarmed. */
  NO_SPACE: v.object({ endpoint: v.string() }),
  /** The alarm CORRUPT is raised, by any member. */
  CORRUPT: v.object({}),
  /** The requested revision is gone for good; `compacted` is the oldest one left, null when not known. Decimal. */
  REVISION_COMPACTED: v.object({ revision: v.string(), compacted: v.nullable(v.string()) }),
  /** The requested revision has not been reached yet. Decimal. */
  REVISION_FUTURE: v.object({ revision: v.string() }),
  /** The connection has the maximum number of watches. */
  TOO_MANY_WATCHES: v.object({ limit: v.number() }),
  /** The watch has the maximum number of alerts. */
  TOO_MANY_ALERTS: v.object({ limit: v.number() }),
  /** The server allows so few calls at a time that another watch would block all reads and writes. */
  NO_STREAM_LEFT: v.object({ endpoint: v.string(), limit: v.number() }),
  /** The watch does not bring what an alert's rule asks about: see `blindSpot`. */
  ALERT_BLIND: v.object({ spot: v.picklist(['unwatched', 'cannotCompare', 'deletedUnknown']) }),
  /**
   * The user has more roles, permissions or separate key ranges than the app reads, or their keys are too large
   * (`size`, in KiB).
   */
  TOO_MANY_GRANTS: v.object({
    user: v.string(),
    of: v.picklist(['roles', 'permissions', 'ranges', 'size']),
    count: v.number(),
    limit: v.number(),
  }),
  /** The cluster's keys, without their values, exceed the memory limit. */
  KEYS_TOO_LARGE: v.object({ limitMib: v.number() }),
  /** The window has the maximum number of streams open. */
  TOO_MANY_STREAMS: v.object({ limit: v.number() }),
  /** The host offers no terminal; the headless host does so only when started with that option. */
  TERMINAL_OFF: v.object({}),
  /** No shell can be started on this machine. */
  TERMINAL_UNAVAILABLE: v.object({ reason: shellReason }),
  /** The maximum number of terminals is open. */
  TOO_MANY_TERMINALS: v.object({ limit: v.number() }),
  /**
   * The connection is read-only, and the call would have written. Nothing was sent. `action` is the call's name,
   * such as Put.
   */
  READ_ONLY: v.object({ action: v.string() }),
  /** The connection asks before each write. Nothing was sent: repeat the call as `confirmed` if the user agrees. */
  CONFIRMATION_NEEDED: writeQuestion,
  /**
   * Another cluster answers at the endpoint than the one that the call was meant for. Nothing was sent. `action` is the
   * call's name, such as Txn.
   */
  OTHER_CLUSTER: v.object({ endpoint: v.string(), action: v.string() }),
  /**
   * The cluster has not reached `revision`, where it was before: it went back to an earlier state, such as a snapshot. Nothing
   * was changed.
   */
  WENT_BACK: v.object({ revision: v.string() }),
  /** The cluster's history changed during several listings in a row. */
  HISTORY_UNSTEADY: v.object({}),
  /** A folder does not have the keys that the user confirmed, as after a restore. */
  COUNT_OUTDATED: v.object({}),
  /** The user declined a write, or cancelled a held one before it was sent. `action` is the call's name, such as Put. */
  NOT_SENT: v.object({ action: v.string() }),
  /** A write waited for a leader until no endpoint answered any more. It was not sent. */
  WRITE_DROPPED: v.object({}),
  /** The caller cancelled. `action` is a call of etcd, or a word of the engine's own, such as download. */
  CANCELLED: v.object({ action: v.string() }),
  /** The app has one drill at a time. */
  DRILL_OPEN: v.object({}),
  /** A connection has one workload at a time. */
  WORKLOAD_RUNNING: v.object({}),
  /** A connection was edited or deleted while a job used it. */
  CONNECTION_CHANGED: v.object({}),
  /** The app was killed while a job ran. */
  CUT_SHORT: v.object({}),
  /** A job failed before the app was restarted. */
  FAILED_EARLIER: v.object({}),
} as const;

/** A failure that is not made of others, as data. */
export type SingleFailure = {
  [C in keyof typeof single]: { readonly code: C; readonly data: v.InferOutput<(typeof single)[C]> };
}[keyof typeof single];

const because = v.array(oneOf(single) as unknown as v.GenericSchema<SingleFailure>);

export const failures = {
  ...single,
  /** None of several endpoints could be used; `because` is in the same order. */
  NO_ENDPOINT: v.object({ endpoints: v.array(v.string()), because }),
  /**
   * A write was sent and its outcome is unknown: it may have happened, or still happen. It was not repeated.
   * `action` is the call's name, such as Put.
   */
  OUTCOME_UNKNOWN: v.object({ endpoint: v.string(), action: v.string(), because }),
  /** A node has left its cluster and lost its data, but has not joined again. */
  REPLACED_IN_PART: v.object({ node: v.string(), because }),
} as const;

export type FailureCode = keyof typeof failures;
export type FailureData<C extends FailureCode> = v.InferOutput<(typeof failures)[C]>;

/** A failure as data, for something that ended while nobody was waiting (a download job, a node). */
export type FailureValue = {
  [C in FailureCode]: { readonly code: C; readonly data: FailureData<C> };
}[FailureCode];

/** Schema of `FailureValue`, built from the lists above. */
export const failureValue = oneOf(failures) as unknown as v.GenericSchema<FailureValue>;

function oneOf(codes: Readonly<Record<string, v.GenericSchema>>) {
  return v.variant(
    'code',
    Object.entries(codes).map(([code, data]) => v.object({ code: v.literal(code), data })),
  );
}
