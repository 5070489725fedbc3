import { MAX_ENDPOINTS } from '@shared/contract/connections';
import { type InsideEndpoint, insideOf } from './containers';
import type { Option, Origin } from './names';
import { readShell, readYaml, Settings } from './settings';
import type { Word } from './shell-words';
import { type AddressParts, bareIpv4, userOfUrl } from './url';
import { looksLikeYaml } from './yaml';

/** What a pasted text says about a connection; anything it does not mention is absent. */
export interface PastedConnection {
  readonly endpoints?: readonly string[];
  readonly user?: string;
  readonly password?: string;
  readonly ca?: string;
  readonly certificate?: string;
  readonly key?: string;
  readonly skipVerify?: boolean;
}

/** What the user should know about what was taken. */
export type PastedNote =
  /** The text uses variables or commands, and does not say what they stand for. What needs them was left out. */
  | { readonly kind: 'missing'; readonly names: readonly string[] }
  /** Settings that look as if they matter, and that were not understood. */
  | { readonly kind: 'unknown'; readonly names: readonly string[] }
  /** The certificate is that of an etcd server, which accepts it from a client if it allows for that use. */
  | { readonly kind: 'serverPair' }
  /** See `AddressParts`. */
  | { readonly kind: 'ambiguous' }
  /** The endpoints are looked up in DNS, which is not supported. */
  | { readonly kind: 'srv'; readonly domain: string }
  /** The endpoint exists only in the containers' network; where it is published is used instead. */
  | {
      readonly kind: 'published';
      readonly host: string;
      readonly port: number;
      readonly published: string;
    }
  /** The names exist only in the containers' network, and the ports are not published. */
  | { readonly kind: 'inside'; readonly hosts: readonly string[] };

export interface Pasted {
  readonly connection: PastedConnection;
  readonly notes: readonly PastedNote[];
}

/** Longer texts describe no connection. Characters. */
const MAX_LENGTH = 200_000;
/** A line takes time to read however short it is, so each counts as this many characters. */
const LINE = 20;
/** Further endpoints are left out, because each is looked up in each container. The form refuses far fewer. */
const MAX_PASTED_ENDPOINTS = 4 * MAX_ENDPOINTS;
/** The variables in a longer login stay unnamed, because each would take a search through it. Characters. */
const MAX_LOGIN_LENGTH = 1000;

/**
 * Reads a connection from what people have at hand: an etcdctl command line, `ETCDCTL_*` variables in any shell's
 * syntax, a call of curl, the flags of kube-apiserver or etcd, `ETCD_*` variables, a systemd unit, a compose file, a manifest, etcd's
 * own file, an `etcd://` address. null when the text is none of these. Endpoints without a scheme get the one etcdctl
 * would use: TLS if one of its files is given.
 */
export function readPasted(text: string, maxLength = MAX_LENGTH): Pasted | null {
  if (text.length > maxLength || text.split('\n').length * LINE > maxLength) return null;
  for (const each of [text, asCommand(text), BARE_LOGIN.test(text) ? `http://${text.trim()}` : null]) {
    if (each === null) continue;
    const yaml = new Settings();
    if (looksLikeYaml(each)) readYaml(each, yaml);
    const settings = yaml.recognized ? yaml : new Settings();
    if (!yaml.recognized) readShell(each, settings);
    const pasted = pastedOf(settings);
    if (pasted) return pasted;
  }
  return null;
}

/** `user:password@host:port`, and nothing else. */
const BARE_LOGIN = /^\s*[^\s:@/]+:(?!\/\/)\S*@[^\s@]+:\d+\s*$/;

/** Flags alone, lines with root's prompt, and a call of curl, as a command of etcdctl; null for another text. */
function asCommand(text: string): string | null {
  if (/^\s*--[a-z]/.test(text)) return `etcdctl ${text}`;
  const unprompted = /^\s*# /.test(text) ? text.replace(/^[ \t]*# +/gm, '') : text;
  if (CURL.test(unprompted))
    return CURL_WORDS.reduce((line, [word, ours]) => line.replace(word, ours), unprompted);
  return unprompted === text ? null : unprompted;
}

const CURL = /^\s*(?:\$ +)?(?:sudo +)?curl(?=\s)/;
/** What curl calls otherwise than etcdctl. An address without a port is hardly etcd's. */
const CURL_WORDS: readonly (readonly [RegExp, string])[] = [
  [CURL, 'etcdctl'],
  [/(?<=\s)-E(?=\s)/, '--cert'],
  [/(?<=\s)-u(?=\s)/, '--user'],
  [/(?<=\s)(?:-k|--insecure)(?=\s)/, '--insecure-skip-tls-verify'],
  [/(?<=\s["']?)(https?:\/\/[^\s"'/]+:\d+)[^\s"']*/, '--endpoints=$1'],
];

/** Who is asked first. Of a server's own settings it is only said how to reach it. */
const ORIGINS: readonly Origin[] = ['etcdctl', 'apiserver', 'client', 'server'];

function pastedOf(settings: Settings): Pasted | null {
  const [url] = settings.urls;
  if (!settings.recognized && !url) return null;
  const missing: (readonly string[])[] = [];
  const origins = ORIGINS.filter((origin) => isUsable(origin, settings));
  const valueFrom = (from: readonly Origin[]) => (option: Option) => {
    for (const origin of from) {
      const word = settings.of(origin).get(option);
      if (!word) continue;
      if (word.missing.length === 0) return word.text;
      missing.push(missingIn(word, option === 'user' || option === 'password'));
      return undefined;
    }
    return undefined;
  };
  const value = valueFrom(origins);
  // A certificate goes with its key and with the CA beside it.
  const withFiles = origins.find((origin) =>
    (['ca', 'certificate', 'key'] as const).some((option) => settings.of(origin).has(option)),
  );
  const file = valueFrom(withFiles ? [withFiles] : []);
  const ofUrl = url ? userOfUrl(url.text) : null;
  if (url) missing.push(missingIn(url, false));
  const isServer = withFiles === 'server';
  const isPairAsked = !isServer || asksForCertificates(settings);
  const [user, ofUser] = splitLogin(value('user'));
  const missingBefore = missing.length;
  const [ca, certificate, key] = [
    file('ca'),
    isPairAsked ? file('certificate') : undefined,
    isPairAsked ? file('key') : undefined,
  ];
  const namesFile = Boolean(ca ?? certificate ?? key) || missing.length > missingBefore;
  const skip = value('skipVerify');
  const insecure = value('insecureTransport');
  // As for etcdctl, a file means TLS whatever `--insecure-transport` says. So does one whose path is not known.
  const secure =
    namesFile ||
    (insecure === undefined ? isTrue(skip ?? '') || value('protocol') === 'https' : !isTrue(insecure));
  const isOfServers = !origins.some((each) => each !== 'server' && settings.of(each).has('endpoints'));
  const servers = isOfServers && origins.includes('server') ? settings.servers : [];
  missing.push(servers.flatMap((server) => server.missing));
  const said =
    servers.length > 0 ? servers : [{ place: '', addresses: value('endpoints') ?? ofUrl?.endpoints ?? '' }];
  const listed = said
    .flatMap(({ place, addresses }) => partsOfList(addresses, secure).map((parts) => ({ place, ...parts })))
    .slice(0, MAX_PASTED_ENDPOINTS);
  const endpoints = listed.flatMap(({ place, endpoints: endpoint }) => (endpoint ? { place, endpoint } : []));
  const addresses = [...(ofUrl ? [ofUrl] : []), ...listed];
  const ofAddress = addresses.find((each) => each.user !== undefined);
  const inside = endpoints.map(({ place, endpoint }) => insideOf(endpoint, settings.containers, place));
  const reached = endpoints.map(({ endpoint }, at) => atPublished(endpoint, inside[at]));
  const srv = value('srv');
  const login = user ?? ofAddress?.user;
  const password = value('password') ?? (user ? ofUser : ofAddress?.password);
  const unset = [...new Set(missing.flat())];
  return {
    connection: {
      ...(reached.length > 0 && { endpoints: [...new Set(reached)] }),
      ...(login && { user: login }),
      ...(login && password !== undefined && { password }),
      ...(ca && { ca }),
      ...(certificate && { certificate }),
      ...(key && { key }),
      ...(skip !== undefined && { skipVerify: isTrue(skip) }),
    },
    notes: [
      ...(unset.length > 0 ? [{ kind: 'missing' as const, names: unset }] : []),
      ...(origins.includes('client') && settings.unknown.size > 0
        ? [{ kind: 'unknown' as const, names: [...settings.unknown] }]
        : []),
      ...(isServer && certificate ? [{ kind: 'serverPair' as const }] : []),
      ...(addresses.some(({ isAmbiguous }) => isAmbiguous) ? [{ kind: 'ambiguous' as const }] : []),
      ...(srv !== undefined ? [{ kind: 'srv' as const, domain: srv }] : []),
      ...containerNotes(inside.filter((each) => each !== null)),
    ],
  };
}

/**
 * The variables of a word that have no value, for showing. In the middle of a login, as in `root:pa$word`, a variable
 * is probably the rest of a password, so it is not named.
 */
function missingIn({ text, missing }: Word, isLogin: boolean): readonly string[] {
  const loginEnd = isLogin ? text.length : text.lastIndexOf('@');
  if (loginEnd > MAX_LOGIN_LENGTH) return missing.length > 0 ? ['$…'] : [];
  return [...new Set(missing)].map((name) => {
    const at = text.slice(0, loginEnd + name.length).indexOf(name);
    return at > 0 && at < loginEnd && !/[:/]/.test(text.charAt(at - 1)) ? '$…' : name;
  });
}

/** The addresses of a list, each apart from its login: a password must not be written into the field for endpoints. */
function partsOfList(list: string, secure: boolean): readonly AddressParts[] {
  const addresses = splitList(list).map(schemed(secure));
  const upToLogin = addresses.slice(0, addresses.findLastIndex((each) => each.includes('@')) + 1);
  const logins = upToLogin.map(userOfUrl);
  // A comma or a space in a password makes its parts look like endpoints.
  if (logins.length > 1 && logins.some((login) => login?.password === undefined))
    return [{ endpoints: '', isAmbiguous: true }];
  return addresses.map((endpoints, at) => logins[at] ?? { endpoints });
}

function atPublished(endpoint: string, inside: InsideEndpoint | null | undefined): string {
  const published = inside?.published ?? null;
  return published === null ? endpoint : endpoint.replace(/\/\/.*$/, `//${published}`);
}

function containerNotes(inside: readonly InsideEndpoint[]): readonly PastedNote[] {
  const hosts = inside.filter(({ published }) => published === null).map(({ host }) => host);
  return [
    ...inside.flatMap(({ host, port, published }) =>
      published === null || published === `${host}:${port}`
        ? []
        : [{ kind: 'published' as const, host, port, published }],
    ),
    ...(hosts.length > 0 ? [{ kind: 'inside' as const, hosts: [...new Set(hosts)] }] : []),
  ];
}

/** A `cert-file` alone may belong to any program's server, and a `key` alone to anything. */
function isUsable(origin: Origin, settings: Settings): boolean {
  const found = settings.of(origin);
  if (origin === 'client') return found.has('endpoints');
  if (origin !== 'server') return found.size > 0;
  return found.has('endpoints') || found.has('listen') || found.has('ca');
}

/** A server with `trusted-ca-file` asks for certificates even without `client-cert-auth` (`TLSInfo.ServerConfig`). */
function asksForCertificates(settings: Settings): boolean {
  const server = settings.of('server');
  return server.has('ca') || isTrue(server.get('clientCertAuth')?.text ?? '');
}

/** Patroni's variables have each address in quotes of its own. */
function splitList(text: string): readonly string[] {
  return text.split(/[\s,'"]+/).filter(Boolean);
}

/** `name:password`; the password may contain colons. */
function splitLogin(login: string | undefined): readonly [string | undefined, string | undefined] {
  if (login === undefined) return [undefined, undefined];
  const colon = login.indexOf(':');
  return colon < 0 ? [login, undefined] : [login.slice(0, colon), login.slice(colon + 1)];
}

const schemed = (secure: boolean) => (endpoint: string) =>
  bareIpv4(/^[a-z]+:\/\//i.test(endpoint) ? endpoint : `${secure ? 'https' : 'http'}://${endpoint}`);

function isTrue(value: string): boolean {
  return /^(1|t|true|yes)$/i.test(value);
}
