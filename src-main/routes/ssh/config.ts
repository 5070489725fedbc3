import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { parse, type SSHConfig } from 'ssh-config';
import * as v from 'valibot';
import { type ConfiguredHost, routeHost, routePort, type SshHost } from '@shared/contract/routes';
import { Failure } from '../../base/failure';
import { withHome } from '../../base/files/typed-path';
import type { Environment } from '../../base/programs/user-environment';
import { addressText } from '../carrier/route';
import { configText } from './config-text';

/** An SSH host with all that the user's configuration adds to its settings. */
export interface ResolvedHost {
  readonly settings: SshHost;
  /** `user@host:port`. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  /** Its name in known_hosts. */
  readonly knownAs: string;
  readonly knownHostsFiles: readonly string[];
  /** The key files that were chosen for it, and ssh's default files if none was. */
  readonly keyFiles: readonly string[];
  readonly defaultKeyFiles: readonly string[];
  /** Whether the agent's other keys are left out. */
  readonly identitiesOnly: boolean;
  /** The agent's socket. */
  readonly agent: string | null;
  /** Whichever of ProxyJump and ProxyCommand comes first. */
  readonly jumps: readonly string[];
  readonly hasProxyCommand: boolean;
}

const WINDOWS_AGENT = '\\\\.\\pipe\\openssh-ssh-agent';
/** Jump hosts can name each other in a circle. */
const MAX_HOPS = 10;

/** The user's `~/.ssh/config`. It runs no command: a `Match exec` block never applies. */
export class SshConfig {
  readonly #config: SSHConfig;
  readonly #home: string;
  readonly #environment: Environment;

  private constructor(text: string, home: string, environment: Environment) {
    this.#config = parse(text);
    this.#home = home;
    this.#environment = environment;
  }

  static async read(environment: Environment): Promise<SshConfig> {
    const home = environment[process.platform === 'win32' ? 'USERPROFILE' : 'HOME'] ?? homedir();
    return new SshConfig(await configText(home), home, environment);
  }

  /** The hosts that it names without a pattern. */
  hosts(): ConfiguredHost[] {
    const aliases = Array.from(this.#config).flatMap((line) => {
      if (!('param' in line) || line.param.toLowerCase() !== 'host') return [];
      return typeof line.value === 'string' ? [line.value] : line.value.map(({ val }) => val);
    });
    return [...new Set(aliases.filter((alias) => v.is(routeHost, alias)))].map((alias) => {
      const { host, port, user, jumps, hasProxyCommand } = this.#resolve(automatic(alias, null, ''));
      return { alias, hostName: host, port, user, jumps: [...jumps], needsSystemSsh: hasProxyCommand };
    });
  }

  /** All hops to the last of `hosts`, nearest first. As in ssh, only the first one adds its own ProxyJump. */
  chain(hosts: readonly SshHost[]): ResolvedHost[] {
    const resolved = hosts.map((host) => this.#resolve(host));
    const [first] = resolved;
    if (!first) return [];
    const unsupported = (option: string) =>
      new Failure('SSH_CONFIG_UNSUPPORTED', { host: first.settings.host, option });
    if (first.hasProxyCommand) throw unsupported('ProxyCommand');
    if (first.jumps.length === 0) return resolved;
    const jumps = first.jumps.flatMap((jump) => jumpHost(jump) ?? []);
    if (jumps.length < first.jumps.length || hosts.length >= MAX_HOPS) throw unsupported('ProxyJump');
    return this.chain([...jumps, ...hosts]);
  }

  #resolve(settings: SshHost): ResolvedHost {
    const query = { Host: settings.host, ...(settings.user === '' ? {} : { User: settings.user }) };
    const found = this.#config.compute(query, { ignoreCase: true, matchExec: false });
    const all = (option: string) => [found[option] ?? []].flat();
    const one = (option: string) => all(option)[0];
    const host = (one('hostname') ?? '%h').replaceAll('%h', settings.host).replaceAll('%%', '%');
    const configuredPort = Number(one('port'));
    const port = settings.port ?? (v.is(routePort, configuredPort) ? configuredPort : 22);
    const user = one('user') ?? localUser(this.#environment);
    const tokens = { h: host, n: settings.host, p: String(port), r: user };
    const paths = (option: string, usual: readonly string[] = []) =>
      (option in found ? all(option) : usual)
        .filter((path) => path !== 'none')
        .map((path) => this.#path(path, tokens));
    const chosen = settings.signIn === 'key' ? settings.keyFile : null;
    const keyFiles = chosen === null ? paths('identityfile') : [withHome(chosen, this.#home)];
    const defaults = keyFiles.length > 0 ? [] : ['id_ed25519', 'id_ecdsa', 'id_rsa'];
    const proxy = Object.keys(found).find((option) => option.startsWith('proxy')) ?? '';
    const way = one(proxy) ?? 'none';
    return {
      settings,
      name: `${user}@${addressText({ host, port })}`,
      host,
      port,
      user,
      knownAs: (one('hostkeyalias') ?? (port === 22 ? host : `[${host}]:${port}`)).toLowerCase(),
      knownHostsFiles: [
        ...paths('userknownhostsfile', ['~/.ssh/known_hosts', '~/.ssh/known_hosts2']),
        ...paths('globalknownhostsfile', ['/etc/ssh/ssh_known_hosts']),
      ],
      keyFiles,
      defaultKeyFiles: defaults.map((name) => join(this.#home, '.ssh', name)),
      identitiesOnly: settings.signIn === 'key' || one('identitiesonly')?.toLowerCase() === 'yes',
      agent: this.#agent(one('identityagent') ?? 'SSH_AUTH_SOCK', tokens),
      jumps: proxy === 'proxyjump' && way !== 'none' ? way.split(',').map((jump) => jump.trim()) : [],
      hasProxyCommand: proxy === 'proxycommand' && way !== 'none',
    };
  }

  #agent(option: string, tokens: Readonly<Record<string, string>>): string | null {
    if (option === 'none') return null;
    const variable = option === 'SSH_AUTH_SOCK' ? option : /^\$(\w+)$/.exec(option)?.[1];
    if (variable === undefined) return this.#path(option, tokens);
    return this.#environment[variable] ?? (process.platform === 'win32' ? WINDOWS_AGENT : null);
  }

  /** Expands `~`, `${NAME}` and the usual tokens; see TOKENS in ssh_config(5). */
  #path(path: string, ofHost: Readonly<Record<string, string>>): string {
    const tokens: Environment = { ...ofHost, d: this.#home, u: localUser(this.#environment), '%': '%' };
    const expand = (found: string, token?: string, variable?: string) =>
      (token === undefined ? this.#environment[variable ?? ''] : tokens[token]) ?? found;
    return withHome(path.replace(/%(.)|\$\{(\w+)\}/g, expand), this.#home);
  }
}

function automatic(host: string, port: number | null, user: string): SshHost {
  return { host, port, user, signIn: 'auto', keyFile: null };
}

/** Reads `[ssh://][user@]host[:port]`; null for anything else. */
function jumpHost(text: string): SshHost | null {
  const found = /^(?:ssh:\/\/)?(?:(.+)@)?(?:\[([\w:.]+)\]|([\w.+-]+))(?::(\d+))?$/.exec(text);
  if (!found) return null;
  const [, user = '', bracketed, host = bracketed ?? '', digits] = found;
  const port = digits === undefined ? null : Number(digits);
  return port === null || v.is(routePort, port) ? automatic(host, port, user) : null;
}

function localUser(environment: Environment): string {
  try {
    return userInfo().username;
  } catch {
    // In a container, the user may have no entry.
    return environment['USER'] ?? '';
  }
}
