import * as v from 'valibot';
import { connectionReason } from './reasons';

/** `host` is written as in known_hosts: `name`, or `[name]:port`. `key` is the public key in base64. */
export const unknownHostKey = v.object({
  host: v.pipe(v.string(), v.regex(/^[\w.:+[\]-]+$/)),
  keyType: v.string(),
  fingerprint: v.string(),
  key: v.pipe(v.string(), v.base64()),
});

/** Where a known key stands. Lines count from 1. */
const knownKey = { host: v.string(), fingerprint: v.string(), path: v.string(), line: v.number() };

/** Failures of routes. `hop` names an SSH host, a proxy or a pod, and `target` the address behind it. */
export const routeFailures = {
  /** There is no connection to the hop itself. */
  ROUTE_UNREACHABLE: v.object({ hop: v.string(), reason: connectionReason }),
  /** The hop works, and cannot reach the address behind it. */
  ROUTE_TARGET_UNREACHABLE: v.object({ hop: v.string(), target: v.string(), detail: v.string() }),
  /** The hop's rules forbid a connection to that address. */
  ROUTE_FORBIDDEN: v.object({ hop: v.string(), target: v.string() }),
  /** The hop does not speak the route's protocol, or has no algorithm in common with Quorate. */
  ROUTE_HANDSHAKE_FAILED: v.object({ hop: v.string(), detail: v.string() }),
  ROUTE_PASSWORD_MISSING: v.object({ hop: v.string() }),
  /** A refused password is not sent again until the user edits or tests the connection. */
  ROUTE_PASSWORD_REFUSED: v.object({ hop: v.string() }),
  /** Only SSH routes run commands and reach Unix sockets. */
  ROUTE_NEEDS_SSH: v.object({}),
  ROUTE_PROGRAM_MISSING: v.object({ program: v.string() }),
  /** `ssh` or `kubectl` ended. `detail` is what it printed, and `command` shows the same in a terminal. */
  ROUTE_PROGRAM_FAILED: v.object({ program: v.string(), detail: v.string(), command: v.string() }),
  /** The proxy wants a user, and the route has none. */
  PROXY_SIGN_IN_REQUIRED: v.object({ hop: v.string() }),
  /** Nothing was sent to the host. Ask the user, then call `routes.trustHostKey`. */
  SSH_HOST_KEY_UNKNOWN: unknownHostKey,
  /** `fingerprint` is that of the key which the host shows now. */
  SSH_HOST_KEY_CHANGED: v.object(knownKey),
  SSH_HOST_KEY_REVOKED: v.object(knownKey),
  /** The host accepted none of the keys. */
  SSH_KEY_REFUSED: v.object({ hop: v.string() }),
  /** The host does not offer the chosen way to sign in, or wants a second one. `methods` are SSH's names. */
  SSH_OTHER_SIGN_IN: v.object({ hop: v.string(), methods: v.array(v.string()) }),
  /** There is no key to try: no agent with a key, and no key file. */
  SSH_NO_KEY: v.object({ hop: v.string() }),
  SSH_KEY_UNUSABLE: v.object({ path: v.string(), detail: v.string() }),
  /** The file has only the public half of a key, and no agent holds the other. */
  SSH_KEY_PUBLIC: v.object({ path: v.string() }),
  /** The key is encrypted, and its passphrase is missing or wrong. */
  SSH_KEY_LOCKED: v.object({ path: v.string() }),
  /** `~/.ssh/config` reaches the host in a way that only the system's ssh follows. */
  SSH_CONFIG_UNSUPPORTED: v.object({ host: v.string(), option: v.string() }),
} as const;
