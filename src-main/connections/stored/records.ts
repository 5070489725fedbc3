import { type ConnectionSpec, remoteConnection, ROUND_TRIP_MS } from '@shared/contract/connections';
import { PRESET_START } from '@shared/contract/kubernetes-presets';
import * as v from 'valibot';
import { FileFormat } from '../../base/files/file-format';
import { systemTls } from '../../etcd/tls/security';

/** A connection as saved to disk. */
const connectionRecord = v.object({
  ...v.omit(remoteConnection, ['hasPassword', 'savedSecrets']).entries,
  /** By name, each encrypted by the system's store. A secret that is kept only in memory is not here. */
  secrets: v.record(v.string(), v.string()),
});
export type ConnectionRecord = v.InferOutput<typeof connectionRecord>;

export interface StoredConnections {
  readonly connections: readonly ConnectionRecord[];
}

/** The name of the secret that is the password of an etcd user. */
export function passwordName(user: string): string {
  return `etcd-password:${user}`;
}

/** The record of a connection that is not saved. It is named after its first endpoint. */
export function unsavedRecord(id: string, spec: ConnectionSpec): ConnectionRecord {
  return {
    id,
    name: spec.endpoints[0] ?? '',
    colour: 'grey',
    endpoints: [...spec.endpoints],
    user: spec.user?.name ?? null,
    secrets: {},
    tls: spec.tls ?? systemTls,
    roundTripMs: spec.roundTripMs ?? ROUND_TRIP_MS.usual,
    access: spec.access ?? (spec.tls?.preset ? PRESET_START.access : 'read-write'),
    namespace: spec.namespace ?? '',
    route: spec.route ?? { kind: 'direct' },
    ...(spec.metricsUrls && { metricsUrls: spec.metricsUrls }),
  };
}

const path = v.nullable(v.string());
const lastingColours = [
  'indigo',
  'teal',
  'orange',
  'magenta',
  'green',
  'blue',
  'violet',
  'red',
  'grey',
] as const;

/** A connection as the first format had it, whose colours had a gold too much like a leader's. */
const recordV1 = v.object({
  id: v.string(),
  name: v.string(),
  colour: v.picklist([...lastingColours, 'gold']),
  endpoints: v.array(v.string()),
  user: v.nullable(v.string()),
  tls: v.object({ ca: path, certificate: path, key: path, serverName: path, skipVerify: v.boolean() }),
  roundTripMs: v.optional(v.number(), 2000),
  password: v.nullable(v.string()),
});

/** A connection as the second format had it: direct, writable, and with one secret. */
const recordV2 = v.object({ ...recordV1.entries, colour: v.picklist([...lastingColours, 'cyan']) });

/** A connection as the third format had it, whose metrics were always at its endpoints. */
const recordV3 = v.omit(connectionRecord, ['metricsUrls']);

/** `connections.json`. To change it, see `FileFormat`. */
export const connectionsFormat: FileFormat<StoredConnections> = FileFormat.first(
  v.object({ connections: v.array(recordV1) }),
)
  .next(v.object({ connections: v.array(recordV2) }), ({ connections }) => ({
    connections: connections.map(({ colour, ...rest }) => ({
      ...rest,
      colour: colour === 'gold' ? ('cyan' as const) : colour,
    })),
  }))
  .next(v.object({ connections: v.array(recordV3) }), ({ connections }) => ({
    connections: connections.map(({ password, ...rest }): ConnectionRecord => ({
      ...rest,
      access: 'read-write',
      namespace: '',
      route: { kind: 'direct' },
      secrets: rest.user === null || password === null ? {} : { [passwordName(rest.user)]: password },
    })),
  }))
  .next(v.object({ connections: v.array(connectionRecord) }), ({ connections }) => ({
    connections: connections.map((each) =>
      each.tls.preset ? { ...each, metricsUrls: [PRESET_START.metricsUrl] } : each,
    ),
  }));
