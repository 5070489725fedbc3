import * as v from 'valibot';
import { failureValue } from './base/failures';

/* The clients of a playground. Recordings hold `clientEvent` and `testimony`, so a change to them needs a new format. */

export const patternNames = ['discovery', 'config', 'election', 'lock'] as const;
export const pattern = v.picklist(patternNames);
export type Pattern = v.InferOutput<typeof pattern>;

export const clientRole = v.picklist(['instance', 'consumer', 'app', 'candidate', 'worker']);
export type ClientRole = v.InferOutput<typeof clientRole>;

/** The clients that each playground begins with. */
export const firstClients: Readonly<Record<Pattern, readonly ClientRole[]>> = {
  discovery: ['instance', 'instance', 'instance', 'consumer'],
  config: ['app', 'app', 'app'],
  election: ['candidate', 'candidate', 'candidate'],
  lock: ['worker', 'worker', 'worker'],
};

/** The keys of all playgrounds begin with this. */
export const PLAYGROUND_PREFIX = 'quorate-playground/';
/** The most clients in one playground. Each is a process of about 70 MB when idle. */
export const MAX_CLIENTS = 8;
/** The TTL of a client's lease: longer than a failover, and short enough to wait for. Seconds. */
export const CLIENT_TTL = 5;

export const clientActions = [
  'start',
  'resume',
  'reconnect',
  'campaign',
  'proclaim',
  'resign',
  'kill',
  'pause',
  'cut-off',
  'stop',
  'remove',
] as const;
export const clientAction = v.picklist(clientActions);
export type ClientAction = v.InferOutput<typeof clientAction>;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const revision = v.pipe(v.string(), v.digits(), v.maxLength(20));
const client = v.pipe(v.string(), v.maxLength(40));

/** A client's own view of its state, which may differ from etcd's. */
const belief = v.object({
  /** `holding`: it has the lock or leads. `idle`: it has resigned. */
  phase: v.picklist(['connecting', 'registered', 'watching', 'waiting', 'holding', 'releasing', 'idle']),
  /** Whether etcd answers it. */
  isInTouch: v.boolean(),
  /** Why etcd refuses what it keeps trying; null when etcd does not. */
  refusal: v.nullable(failureValue),
  /** Hex. */
  lease: v.nullable(v.string()),
  /** Its key after the playground's prefix, and the key's create revision, which is its fencing token. */
  key: v.nullable(v.object({ name: v.string(), token: revision })),
  /** The revision that its copy of the keys has. */
  revision: v.nullable(revision),
  /** The value of a candidate, or the greeting that an app uses. */
  says: v.string(),
  /** The instances that a consumer knows, and the requests that they answered or that failed. An instance counts those it answered. */
  known: count,
  answered: count,
  failed: count,
  /** How long its lease went without a renewal that was due, in all. */
  stalledMs: count,
});
export type Belief = v.InferOutput<typeof belief>;

const playClient = v.object({
  name: client,
  role: clientRole,
  /** null once its process has ended. */
  pid: v.nullable(v.number()),
  condition: v.picklist(['running', 'paused', 'cut-off', 'stopping', 'stopped', 'killed', 'crashed']),
  belief,
  /** Whether etcd has deleted the key that it believes it has. */
  isKeyGone: v.boolean(),
});
export type PlayClient = v.InferOutput<typeof playClient>;

/** Whether an action makes sense for a client as it is. The window and the engine go by the same rule. */
export function allows(
  { role, pid, condition, belief: { phase } }: PlayClient,
  action: ClientAction,
): boolean {
  const runs = condition === 'running';
  const leads = runs && role === 'candidate' && phase === 'holding';
  const rules: Readonly<Record<ClientAction, boolean>> = {
    start: pid === null,
    remove: pid === null,
    kill: pid !== null,
    stop: runs,
    pause: runs,
    'cut-off': runs,
    resume: condition === 'paused',
    reconnect: condition === 'cut-off',
    campaign: runs && phase === 'idle',
    proclaim: leads,
    resign: leads,
  };
  return rules[action];
}

/** The action that brings a client back; undefined when it takes part. */
export function wayBack(client: PlayClient) {
  return (['start', 'resume', 'reconnect', 'campaign'] as const).find((action) => allows(client, action));
}

/** Something that was done to a client, or that happened to it. */
export const clientEvent = v.variant('kind', [
  v.object({ kind: v.picklist([...clientActions, 'crashes', 'registers', 'expires', 'learns']), client }),
  v.object({ kind: v.picklist(['leads', 'locks']), client, token: revision }),
  v.object({ kind: v.literal('applies'), client, revision }),
  /** It wrote with a token below the newest that the resource has seen. */
  v.object({ kind: v.picklist(['fenced', 'damages']), client, token: revision, newest: revision }),
]);
export type ClientEvent = v.InferOutput<typeof clientEvent>;

/** What the clients of a playground saw from the loss of etcd's leader until a few seconds after the election. */
export const testimony = v.variant('pattern', [
  v.object({ pattern: v.literal('discovery'), answered: count, failed: count }),
  v.object({ pattern: v.literal('config'), watching: count, of: count }),
  /** About the client that led or held the lock. */
  v.object({ pattern: v.picklist(['election', 'lock']), client, keptLease: v.boolean(), stalledMs: count }),
]);
export type Testimony = v.InferOutput<typeof testimony>;

/** A counter outside etcd. A holder reads it, works, and writes it back plus one, so it equals `accepted` unless two of them overlap. */
const resource = v.object({
  counter: count,
  accepted: count,
  /** Writes with an old token: those it refused, and those it accepted because it did not check. */
  refused: count,
  stale: count,
  newest: revision,
  checksTokens: v.boolean(),
});
export type ResourceState = v.InferOutput<typeof resource>;

export const playground = v.object({
  pattern,
  /** All its keys begin with this. */
  prefix: v.string(),
  clients: v.array(playClient),
  resource,
  /** The newest first. `at` is in milliseconds since 1970. */
  journal: v.array(
    v.object({
      at: v.number(),
      what: v.union([clientEvent, testimony]),
      /** The turns at a lock that are left out before this one. */
      skipped: v.optional(v.number()),
    }),
  ),
});
export type PlaygroundState = v.InferOutput<typeof playground>;

/** The playgrounds of a connection. `outdated` names those that a restored or replaced cluster ended, until they start again. */
export const playgrounds = v.object({ running: v.array(playground), outdated: v.array(pattern) });
export type PlaygroundsState = v.InferOutput<typeof playgrounds>;
