import * as v from 'valibot';
import { fromText } from '../bytes';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { count, decimal } from './base/numbers';
import { live, procedure } from './base/procedures';
import { failureValue } from './base/failures';
import { hopReport, type RouteSettings, routeSettings } from './routes';

/** The colours of connections, by name; the window defines each for both themes. */
export const connectionColours = [
  'indigo',
  'teal',
  'orange',
  'magenta',
  'green',
  'blue',
  'violet',
  'cyan',
  'red',
  'grey',
] as const;
export type ConnectionColour = (typeof connectionColours)[number];

export const connectionName = v.pipe(
  v.string(),
  v.trim(),
  v.minLength(1),
  v.maxLength(60),
  v.regex(/^[^\p{Cc}]+$/u),
);

/**
 * `http://host:port` or `https://host:port`, with an IPv6 host in brackets; or a Unix socket as `unix:///path`, with TLS as
 * `unixs:///path`. With an SSH route, the socket is on the SSH host.
 */
export const endpointUrl = v.pipe(
  v.string(),
  v.regex(/^(?:https?:\/\/(?:\[[0-9a-fA-F:.]+\]|[^\s/:?#@[\]]+):\d{1,5}|unixs?:\/\/\/[^\s,?#%]+)$/),
  v.check((url) => url.startsWith('unix') || Number(url.slice(url.lastIndexOf(':') + 1)) <= 65_535),
);

/** Whether a connection writes at once, asks before each write, or refuses writes. */
export const connectionAccess = v.picklist(['read-write', 'confirm', 'read-only']);
export type ConnectionAccess = v.InferOutput<typeof connectionAccess>;

/** The prefix of all keys of a connection, in the escaped notation of keys; '' for none. */
export const connectionNamespace = v.pipe(
  v.string(),
  v.maxLength(1000),
  v.check((text) => fromText(text).ok),
);

/** Secrets by the names of `secretNamesOf`. */
const secrets = v.record(v.string(), v.string());
export type ConnectionSecrets = Readonly<Record<string, string>>;

export const kubernetesKinds = ['kubeadm', 'k3s', 'rke2'] as const;
export type KubernetesKind = (typeof kubernetesKinds)[number];

/** Maximum endpoints of a connection. */
export const MAX_ENDPOINTS = 30;

/**
 * The bounds and the default of `roundTripMs`. The default suits a satellite link, or a VPN around the world.
 * Milliseconds.
 */
export const ROUND_TRIP_MS = { min: 100, max: 30_000, usual: 2000 } as const;

const path = v.nullable(v.pipe(v.string(), v.minLength(1)));

/** How to verify `https` endpoints, and how to prove who we are. Paths are on the engine's machine; PEM. */
export const tlsOptions = v.object({
  /** null for the system's own CAs. */
  ca: path,
  /** Certificate and key must be set together or not at all. */
  certificate: path,
  key: path,
  /** The name that the server's certificate must have; null for the endpoint's host. */
  serverName: v.nullable(v.pipe(v.string(), v.minLength(1))),
  /** Accepts any server certificate: anyone in between can read and change everything. */
  skipVerify: v.boolean(),
  /**
   * Reads the CA, the certificate and the key from where this kind of Kubernetes keeps them on the route's SSH host, in place of
   * the three files. They stay in memory. Nothing runs there until the user has agreed to `sudo`.
   */
  preset: v.exactOptional(v.object({ kind: v.picklist(kubernetesKinds), sudoAgreed: v.boolean() })),
});
export type TlsOptions = v.InferOutput<typeof tlsOptions>;

const endpoints = v.pipe(v.array(endpointUrl), v.minLength(1), v.maxLength(MAX_ENDPOINTS));
/** Where members serve /metrics, if not at their endpoints. */
const metricsUrls = v.pipe(v.array(endpointUrl), v.maxLength(MAX_ENDPOINTS));
const userName = v.pipe(v.string(), v.minLength(1));
const roundTripMs = v.pipe(
  v.number(),
  v.integer(),
  v.minValue(ROUND_TRIP_MS.min),
  v.maxValue(ROUND_TRIP_MS.max),
);

/** A TCP port or a Unix socket, as `net.connect` takes it. An IPv6 address comes without brackets. */
export type Address = { readonly host: string; readonly port: number } | { readonly path: string };

/** The CAs to trust, and our own certificate with its unencrypted key. PEM. */
export interface Certificates {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

/**
 * How to reach a cluster and who we are there, as plain data. The engine's client, the helpers, HTTP calls, terminals
 * and the command line all take it. Inside the engine, a password can also be unknown, or a function that gets it.
 */
export interface ConnectionSpec<Password = string> {
  readonly endpoints: readonly string[];
  /** For `https` endpoints; when null, the system's CAs and no certificate of our own. */
  readonly tls: TlsOptions | null;
  readonly user: { readonly name: string; readonly password: Password } | null;
  /** 'read-write' when omitted. */
  readonly access?: ConnectionAccess;
  /** See `connectionNamespace`; none when omitted. */
  readonly namespace?: string;
  /** Direct when omitted. */
  readonly route?: RouteSettings;
  /** Only for `open`. The engine passes none of them on. */
  readonly secrets?: ConnectionSecrets;
  /** Only from the engine to its helpers: where the route begins on this machine, for each endpoint. */
  readonly localEnds?: Readonly<Record<string, Address>>;
  /** Only from the engine to its helpers: used instead of the files of `tls`, when those alone are not enough. */
  readonly certificates?: Certificates;
  /** The round trip to assume until one is measured. Milliseconds. */
  readonly roundTripMs?: number;
  /** Only for `open`: see the setting of that name. */
  readonly metricsUrls?: string[];
}

const connectionSpec: v.GenericSchema<ConnectionSpec> = v.object({
  endpoints,
  tls: v.nullable(tlsOptions),
  user: v.nullable(v.object({ name: userName, password: v.string() })),
  access: v.exactOptional(connectionAccess),
  namespace: v.exactOptional(connectionNamespace),
  route: v.exactOptional(routeSettings),
  secrets: v.exactOptional(secrets),
  roundTripMs: v.exactOptional(roundTripMs),
  metricsUrls: v.exactOptional(metricsUrls),
});

/** The settings of a connection, except for its secrets. */
const settings = {
  name: connectionName,
  colour: v.picklist(connectionColours),
  endpoints,
  /** null when the cluster needs no user. */
  user: v.nullable(userName),
  /** Applies to `https` endpoints. */
  tls: tlsOptions,
  /**
   * The slowest round trip that must still work before one was measured, in milliseconds: a hung endpoint is given
   * up after five of them and a second.
   */
  roundTripMs: v.optional(roundTripMs, ROUND_TRIP_MS.usual),
  access: v.optional(connectionAccess, 'read-write'),
  namespace: v.optional(connectionNamespace, ''),
  route: v.optional(routeSettings, { kind: 'direct' }),
  metricsUrls: v.exactOptional(metricsUrls),
};

/** A connection to a remote cluster. Its secrets never leave the engine. */
export const remoteConnection = v.object({
  id: v.string(),
  ...settings,
  /** Whether the engine has a password for `user`. */
  hasPassword: v.boolean(),
  /** The names of the other secrets that the engine has: see `secretNamesOf`. */
  savedSecrets: v.array(v.string()),
});
export type RemoteConnection = v.InferOutput<typeof remoteConnection>;

export const connectionDraft = v.object({
  ...settings,
  /** null keeps the saved one. Ignored without a user. */
  password: v.nullable(v.string()),
  /** An omitted secret keeps the saved one, and '' removes it. Those that the settings do not use are dropped. */
  secrets: v.exactOptional(secrets),
  /** The user has seen that the saved password will go to other servers: see `newRecipients`. */
  sendSavedPassword: v.exactOptional(v.boolean()),
});
export type ConnectionDraft = v.InferOutput<typeof connectionDraft>;

/** A snapshot file that is open as a connection. Its reference is a remote one. It is read-only, and cannot be unlocked. */
export const openSnapshot = v.object({
  id: v.string(),
  /** The name of the file. */
  name: v.string(),
  /** null for an upload. */
  path: v.nullable(v.string()),
  namespace: v.string(),
  /** The connection that it is a backup of; null when that is not known. */
  origin: v.nullable(connectionRef),
  revision: decimal,
  /** Its history begins here; 0 when it was never compacted. */
  compactedRevision: decimal,
  /** In the whole file, whatever the namespace. */
  keys: count,
  /** A member's own `db` has none. */
  hasChecksum: v.boolean(),
  /** When the file was last written, in ISO 8601. A snapshot holds no date. */
  modifiedAt: v.string(),
  /** Bytes. */
  size: v.number(),
  /** The minor version of etcd that its data needs; null when the file does not say. */
  etcd: v.nullable(v.string()),
});
export type OpenSnapshot = v.InferOutput<typeof openSnapshot>;

export const connectionsState = v.object({
  connections: v.array(remoteConnection),
  snapshots: v.array(openSnapshot),
  /** Whether passwords outlive the engine, encrypted by the system's store; otherwise they are kept in memory. */
  secretsKept: v.boolean(),
  /**
   * FILE_SET_ASIDE when the saved connections were damaged; new ones can be saved. FILE_NEWER when a newer version of the app wrote the saved connections; none are listed then, and `save` fails
   * with it. null when they could be read.
   */
  problem: v.nullable(failureValue),
});
export type ConnectionsState = v.InferOutput<typeof connectionsState>;

/** The result of testing one endpoint of a connection by itself. */
export const endpointReport = v.object({
  endpoint: v.string(),
  outcome: v.variant('kind', [
    v.object({ kind: v.literal('asking') }),
    v.object({
      kind: v.literal('ok'),
      /** null when the user may not see it: some servers show their status to root only. */
      version: v.nullable(v.string()),
      /** Lower-case hex without leading zeros. All endpoints of a connection should belong to one cluster. */
      clusterId: v.string(),
      memberId: v.string(),
      /** null when the member list has no name for it. */
      memberName: v.nullable(v.string()),
      /** null when the user may not see it. */
      leads: v.nullable(v.boolean()),
      /** The time of one call on an open connection. Milliseconds. */
      roundTripMs: v.number(),
    }),
    v.object({ kind: v.literal('failed'), failure: failureValue }),
  ]),
});
export type EndpointReport = v.InferOutput<typeof endpointReport>;

/** A certificate that a test has met. */
export const certificateReport = v.object({
  role: v.picklist(['server', 'client', 'ca']),
  /** The endpoint that showed it; null for the connection's own. */
  endpoint: v.nullable(v.string()),
  /** Its common name; '' without one. */
  subject: v.string(),
  /** The end of its validity, in ISO 8601. */
  expiresAt: v.string(),
});
export type CertificateReport = v.InferOutput<typeof certificateReport>;

export const connectionTest = v.object({
  /** The hops of the route, in order; empty for a direct connection. */
  hops: v.array(hopReport),
  reports: v.array(endpointReport),
  certificates: v.array(certificateReport),
  done: v.boolean(),
});
export type ConnectionTest = v.InferOutput<typeof connectionTest>;

/** What a PEM file is for. */
export const pemPart = v.picklist(['ca', 'certificate', 'key']);
export type PemPart = v.InferOutput<typeof pemPart>;

const keptPem = v.object({
  parts: v.array(pemPart),
  path: v.string(),
});
export type KeptPem = v.InferOutput<typeof keptPem>;
/** The largest file of certificates that is taken: a bundle of all public CAs has some 220 kB. Bytes. */
export const MAX_PEM = 500_000;

/** `id` is null for an unsaved connection; otherwise the saved values apply to whatever the draft omits. */
const draftOf = v.object({ id: v.nullable(v.string()), draft: connectionDraft });

export const connections = {
  watch: live(v.object({}), connectionsState),
  /**
   * Creates a connection (`id` null) or changes one, which reconnects its users. NAME_TAKEN, NOT_FOUND,
   * CERTIFICATE_UNREADABLE, CERTIFICATE_KEY_MISMATCH, SECRET_WITHHELD, FILE_NEWER. Asks no endpoint. A connection
   * whose namespace changes gets a new ID, because nothing that is known of its keys holds any more.
   */
  save: procedure.input(draftOf).output(v.object({ id: v.string() })),
  /** Deletes a connection with its password, and ends everything that uses it. */
  remove: procedure.input(v.object({ id: v.string() })).output(v.void()),
  /**
   * Makes an unsaved connection, and sends its reference once. It lasts until the stream ends, every area takes it, and
   * `watch` does not list it. With `like`, it has the access of that saved connection, and those of its secrets that the spec's
   * route and key need. NOT_FOUND, CERTIFICATE_UNREADABLE, CERTIFICATE_KEY_MISMATCH. Asks no endpoint.
   */
  open: live(v.object({ spec: connectionSpec, like: v.exactOptional(v.string()) }), connectionRef),
  /**
   * Tests each endpoint of a draft by itself, all at once, with deadlines that follow its `roundTripMs`; saves nothing.
   * Ends after the state with `done`; ending the stream cancels the calls. SECRET_WITHHELD.
   */
  test: live(draftOf, connectionTest),
  /**
   * Takes a file in PEM, DER or base64 that the user dropped, and says what it is for: `parts` is empty when it holds
   * no usable certificate or key. Keeps a PEM copy at `path` for connections to use; a copy that none uses is removed
   * at the next start.
   */
  keepPem: procedure
    .input(
      v.object({
        name: v.pipe(v.string(), v.maxLength(500)),
        content: v.pipe(bytes, v.maxLength(MAX_PEM)),
      }),
    )
    .output(keptPem),
};
