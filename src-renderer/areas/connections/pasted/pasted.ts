import { MAX_ENDPOINTS } from '@shared/contract/connections';
import { isLoopback } from '@shared/loopback';
import { type InsideEndpoint, insideOf } from './containers';
import { forwardedIn } from './forwarded';
import { listedEndpoints } from './listed';
import { loginOf, missingIn } from './login';
import type { Option, Origin } from './names';
import { readShell, readYaml, Settings } from './settings';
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
  /** The same for those that stand for the password. */
  | { readonly kind: 'password'; readonly names: readonly string[] }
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
  /** These endpoints gave way to the forwarded ports. */
  | { readonly kind: 'forwarded'; readonly endpoints: readonly string[] }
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

/**
 * Reads a connection from what people have at hand: an etcdctl command line, `ETCDCTL_*` variables in any shell's
 * syntax, a call of curl, the flags of kube-apiserver or etcd, `ETCD_*` variables, a systemd unit, a compose file, a manifest, etcd's
 * own file, an `etcd://` address, the notes of a Helm chart, a forwarded port. null when the text is none of these.
 * Endpoints without a scheme get the one etcdctl would use: TLS if one of its files is given.
 */
export function readPasted(pasted: string, maxLength = MAX_LENGTH): Pasted | null {
  const text = pasted.replaceAll(/\r\n?/g, '\n');
  if (text.length > maxLength || text.split('\n').length * LINE > maxLength) return null;
  const described = readSettings(text);
  // A command may come with what it printed.
  const printed = described && !described.connection.endpoints && listedEndpoints(text);
  return withForwarded(printed ? withEndpoints(described, printed) : described, text);
}

function readSettings(text: string): Pasted | null {
  for (const each of [text, asCommand(text), BARE_LOGIN.test(text) ? `http://${text.trim()}` : null]) {
    if (each === null) continue;
    const yaml = looksLikeYaml(each) ? readWith(readYaml, each) : null;
    if (yaml?.connection.endpoints) return yaml;
    // Commands may stand among lines that look like YAML, as in the notes of a Helm chart.
    const shell = readWith(readShell, each);
    const pasted = shell?.connection.endpoints ? shell : (yaml ?? shell);
    if (pasted) return pasted;
  }
  return null;
}

function readWith(read: typeof readShell, text: string): Pasted | null {
  const settings = new Settings();
  read(text, settings);
  return pastedOf(settings);
}

/** Forwarded ports replace the endpoints, which are then those inside Kubernetes, unless the text uses one already. */
function withForwarded(pasted: Pasted | null, text: string): Pasted | null {
  const endpoints = pasted?.connection.endpoints ?? [];
  const forwarded = forwardedIn(text, endpoints.map(portOf)).slice(0, MAX_PASTED_ENDPOINTS);
  const localPorts = forwarded.map(({ address }) => portOf(address));
  const isForwarded = (endpoint: string) =>
    isLoopback(hostOf(endpoint)) && localPorts.includes(portOf(endpoint));
  if (forwarded.length === 0 || endpoints.some(isForwarded)) return pasted;
  const { connection = {}, notes = [] } = pasted ?? {};
  return withEndpoints(
    { connection, notes: endpoints.length > 0 ? [...notes, { kind: 'forwarded', endpoints }] : notes },
    forwarded.map(({ address }) => address),
  );
}

function withEndpoints({ connection, notes }: Pasted, addresses: readonly string[]): Pasted {
  const { endpoints, ca, certificate, skipVerify } = connection;
  const secure =
    endpoints?.some((each) => each.startsWith('https:')) ?? Boolean(ca ?? certificate ?? skipVerify);
  return { connection: { ...connection, endpoints: [...new Set(addresses.map(schemed(secure)))] }, notes };
}

function portOf(address: string): string {
  return /:(\d+)\/?$/.exec(address)?.[1] ?? '';
}

function hostOf(endpoint: string): string {
  return endpoint.replace(/^[a-z]+:\/\/|:\d+\/?$/gi, '');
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
  const wordFrom = (from: readonly Origin[], option: Option) =>
    from.map((origin) => settings.of(origin).get(option)).find((word) => word !== undefined);
  const valueFrom = (from: readonly Origin[]) => (option: Option) => {
    const word = wordFrom(from, option);
    if (!word || word.missing.length === 0) return word?.text;
    missing.push(missingIn(word, false));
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
  const reached =
    listed.length > 0
      ? endpoints.map(({ endpoint }, at) => atPublished(endpoint, inside[at]))
      : settings.published.slice(0, MAX_PASTED_ENDPOINTS).map(schemed(secure));
  const srv = value('srv');
  const { missingForUser, missingForPassword, ...login } = loginOf({
    user: wordFrom(origins, 'user'),
    password: wordFrom(origins, 'password'),
    ofAddress,
    rootPassword: settings.rootPassword,
  });
  const unset = [...new Set([...missingForUser, ...missing.flat()])];
  return {
    connection: {
      ...(reached.length > 0 && { endpoints: [...new Set(reached)] }),
      ...login,
      ...(ca && { ca }),
      ...(certificate && { certificate }),
      ...(key && { key }),
      ...(skip !== undefined && { skipVerify: isTrue(skip) }),
    },
    notes: [
      ...(unset.length > 0 ? [{ kind: 'missing' as const, names: unset }] : []),
      ...(missingForPassword.length > 0 ? [{ kind: 'password' as const, names: missingForPassword }] : []),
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

const schemed = (secure: boolean) => (endpoint: string) =>
  bareIpv4(/^[a-z]+:\/\//i.test(endpoint) ? endpoint : `${secure ? 'https' : 'http'}://${endpoint}`);

function isTrue(value: string): boolean {
  return /^(1|t|true|yes)$/i.test(value);
}
