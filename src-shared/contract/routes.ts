import * as v from 'valibot';
import { failureValue } from './base/failures';
import { unknownHostKey } from './base/failures-of-routes';
import { procedure } from './base/procedures';

/** A host's name, address or alias. It can become an argument of `ssh`, so it holds nothing that ssh or a shell interprets. */
export const routeHost = v.pipe(v.string(), v.maxLength(255), v.regex(/^[\w:][\w.:+-]*$/));
/** '' for the user that `~/.ssh/config` names, or else the local user. */
export const sshUser = v.pipe(v.string(), v.maxLength(255), v.regex(/^(\w[\w.@+-]*)?$/));
export const routePort = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535));
/** The name of a Kubernetes namespace or pod. */
export const kubernetesName = v.pipe(v.string(), v.maxLength(253), v.regex(/^[a-z0-9][a-z0-9.-]*$/));

/** `auto` tries the agent and then the key files, as ssh does. */
export const sshSignIns = ['auto', 'agent', 'key', 'password'] as const;

/** `host` can be an alias of `~/.ssh/config`, which then supplies what is left open here. A null port is its port, or 22. */
const sshAddress = { host: routeHost, port: v.nullable(routePort), user: sshUser };

const sshHost = v.object({
  ...sshAddress,
  signIn: v.picklist(sshSignIns),
  /** For `key`. null for the files that `~/.ssh/config` names, or else ssh's default files. */
  keyFile: v.nullable(v.pipe(v.string(), v.minLength(1))),
});
export type SshHost = v.InferOutput<typeof sshHost>;

export const MAX_JUMP_HOSTS = 5;

/** `user` is '' for a proxy without sign-in. */
const proxy = { host: routeHost, port: routePort, user: v.pipe(v.string(), v.maxLength(255)) };

/** How a connection reaches its endpoints. It holds no secret and no command line. Names are resolved at the far end. */
export const routeSettings = v.variant('kind', [
  v.object({ kind: v.literal('direct') }),
  /** `jumps` come before `server`, nearest first. Without any, the ProxyJump of `~/.ssh/config` applies. */
  v.object({
    kind: v.literal('ssh'),
    server: sshHost,
    jumps: v.pipe(v.array(sshHost), v.maxLength(MAX_JUMP_HOSTS)),
  }),
  /** The system's own `ssh`, with all of its configuration. It cannot ask for anything. */
  v.object({ kind: v.literal('system-ssh'), ...sshAddress }),
  v.object({ kind: v.literal('socks5'), ...proxy }),
  v.object({ kind: v.literal('http-proxy'), ...proxy }),
  /** Every endpoint leads to its port in this pod, whatever its host. '' is the current context, or its namespace. */
  v.object({
    kind: v.literal('kubectl'),
    context: v.pipe(v.string(), v.maxLength(255), v.regex(/^\P{Cc}*$/u)),
    namespace: v.union([v.literal(''), kubernetesName]),
    pod: kubernetesName,
  }),
]);
export type RouteSettings = v.InferOutput<typeof routeSettings>;

/** One step of a route, as "Test" found it. */
export const hopReport = v.object({
  kind: v.picklist(['jump', 'ssh', 'system-ssh', 'socks5', 'http-proxy', 'kubectl']),
  /** Such as `ann@bastion:22`, `proxy:1080` or `kube-system/etcd-a`. */
  name: v.string(),
  /** How long this step took. Milliseconds. */
  ms: v.number(),
  /** The SHA256 fingerprint of the host key that was checked; null where there is none. */
  fingerprint: v.nullable(v.string()),
  failure: v.nullable(failureValue),
});
export type HopReport = v.InferOutput<typeof hopReport>;

/** A `Host` of `~/.ssh/config`, with what the file says about it. */
const configuredHost = v.object({
  alias: v.string(),
  hostName: v.string(),
  port: v.number(),
  user: v.string(),
  /** Its ProxyJump, as written. */
  jumps: v.array(v.string()),
  /** It has a ProxyCommand, which only the system's ssh runs. */
  needsSystemSsh: v.boolean(),
});
export type ConfiguredHost = v.InferOutput<typeof configuredHost>;

export const routes = {
  /** The hosts that `~/.ssh/config` and its includes name without a pattern. Runs no command of that file. */
  sshHosts: procedure.input(v.object({})).output(v.array(configuredHost)),
  /**
   * Trusts the key that SSH_HOST_KEY_UNKNOWN reported: pass that failure's data. Open routes use it at their next try.
   * Fails with SSH_HOST_KEY_CHANGED if the host has another known key.
   */
  trustHostKey: procedure.input(unknownHostKey).output(v.void()),
};
