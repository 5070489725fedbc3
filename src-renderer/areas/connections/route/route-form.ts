import type { KubernetesKind, TlsOptions } from '@shared/contract/connections';
import { proxySecret, type RouteSecret, sshSecret } from '@shared/contract/route-secrets';
import { kubernetesName, type RouteSettings, routeSettings, type SshHost } from '@shared/contract/routes';
import * as v from 'valibot';
import type { TextsIn, Words } from '../../../i18n/text';
import { addressText, readProxyAddress, readSshAddress } from '../../../connection/route-addresses';

/** An SSH host, as typed. */
export interface HostForm {
  readonly address: string;
  readonly signIn: SshHost['signIn'];
  readonly keyFile: string;
  /** Its password or passphrase; '' keeps the saved one. */
  readonly secret: string;
}

/** "Connect through", as typed. It has the fields of every kind, so that trying another kind loses nothing. */
export interface RouteForm {
  readonly kind: RouteSettings['kind'];
  /** Set only with one of the two kinds of SSH. */
  readonly preset: KubernetesKind | null;
  readonly sudoAgreed: boolean;
  readonly sudoPassword: string;
  readonly server: HostForm;
  readonly jumps: readonly HostForm[];
  readonly proxy: string;
  readonly proxyUser: string;
  readonly proxyPassword: string;
  readonly context: string;
  readonly podNamespace: string;
  readonly pod: string;
}

/** The place of an SSH host in the form. */
export type HostField = 'server' | `jump${number}`;
export type RouteField =
  HostField | `${HostField}.secret` | Exclude<keyof RouteForm, 'kind' | 'preset' | 'server' | 'jumps'>;

export const emptyHost: HostForm = { address: '', signIn: 'auto', keyFile: '', secret: '' };

export const directForm: RouteForm = {
  kind: 'direct',
  preset: null,
  sudoAgreed: false,
  sudoPassword: '',
  server: emptyHost,
  jumps: [],
  proxy: '',
  proxyUser: '',
  proxyPassword: '',
  context: '',
  podNamespace: '',
  pod: '',
};

export function routeFormOf(route: RouteSettings, preset: TlsOptions['preset']): RouteForm {
  const form = {
    ...directForm,
    kind: route.kind,
    preset: preset?.kind ?? null,
    sudoAgreed: preset?.sudoAgreed ?? false,
  };
  switch (route.kind) {
    case 'direct':
      return directForm;
    case 'ssh':
      return { ...form, server: hostFormOf(route.server), jumps: route.jumps.map(hostFormOf) };
    case 'system-ssh':
      return { ...form, server: { ...emptyHost, address: addressText(route) } };
    case 'socks5':
    case 'http-proxy':
      return {
        ...directForm,
        kind: route.kind,
        proxy: addressText({ ...route, user: '' }),
        proxyUser: route.user,
      };
    case 'kubectl':
      return {
        ...directForm,
        kind: route.kind,
        context: route.context,
        podNamespace: route.namespace,
        pod: route.pod,
      };
  }
}

function hostFormOf(host: SshHost): HostForm {
  return { address: addressText(host), signIn: host.signIn, keyFile: host.keyFile ?? '', secret: '' };
}

/** null while its address is not valid. */
function hostOf({ address, signIn, keyFile }: HostForm): SshHost | null {
  const read = readSshAddress(address);
  return read && { ...read, signIn, keyFile: (signIn === 'key' && keyFile.trim()) || null };
}

/** The SSH hosts that the form uses, nearest first. */
function hostsIn({ kind, server, jumps }: RouteForm): readonly (readonly [HostField, HostForm])[] {
  if (kind === 'system-ssh') return [['server', server]];
  return kind === 'ssh' ? [...jumps.map((jump, at) => [`jump${at}`, jump] as const), ['server', server]] : [];
}

/** The route in the engine's format; null while a field is wrong. */
export function routeOf(form: RouteForm): RouteSettings | null {
  const read = v.safeParse(routeSettings, { kind: form.kind, ...fieldsOf(form) });
  return read.success ? read.output : null;
}

function fieldsOf(form: RouteForm): object | null {
  switch (form.kind) {
    case 'direct':
      return {};
    case 'ssh':
      return { server: hostOf(form.server), jumps: form.jumps.map(hostOf) };
    case 'system-ssh':
      return readSshAddress(form.server.address);
    case 'socks5':
    case 'http-proxy':
      return { ...readProxyAddress(form.proxy), user: form.proxyUser.trim() };
    case 'kubectl':
      return { context: form.context.trim(), namespace: form.podNamespace.trim(), pod: podOf(form) };
  }
}

/** kubectl lists pods as `pod/NAME`. */
function podOf({ pod }: RouteForm): string {
  return pod.trim().replace(/^pods?\//, '');
}

/** A name for a connection through this route, whose endpoint is often just 127.0.0.1; null when the endpoint says more. */
export function routeName(form: RouteForm): string | null {
  if (form.kind === 'kubectl') return podOf(form) || null;
  return form.kind === 'ssh' || form.kind === 'system-ssh' ? (hostOf(form.server)?.host ?? null) : null;
}

/** What is wrong with the fields that the route uses. */
export function routeProblems(form: RouteForm): Partial<Record<RouteField, Words>> {
  const problems: Partial<Record<RouteField, Words>> = {};
  const refuse = (field: RouteField, why: TextsIn<'routes.problem'>) =>
    (problems[field] = { key: `routes.problem.${why}`, named: {} });
  for (const [field, host] of hostsIn(form)) if (!hostOf(host)) refuse(field, 'host');
  if (form.preset && !form.sudoAgreed) refuse('sudoAgreed', 'sudo');
  if (form.kind === 'socks5' || form.kind === 'http-proxy') {
    if (!readProxyAddress(form.proxy)) refuse('proxy', 'proxy');
    if (form.proxyUser.trim() === '' && form.proxyPassword !== '') refuse('proxyUser', 'proxyUser');
  }
  if (form.kind === 'kubectl') {
    const namespace = form.podNamespace.trim();
    if (namespace !== '' && !v.is(kubernetesName, namespace)) refuse('podNamespace', 'podNamespace');
    if (!v.is(kubernetesName, podOf(form))) refuse('pod', 'pod');
  }
  // All that is left to be wrong is a text that is too long or has control characters.
  if (Object.keys(problems).length === 0 && !routeOf(form))
    refuse(form.kind === 'kubectl' ? 'context' : 'proxyUser', 'text');
  return problems;
}

/** A secret that the route can use, with its field and what was typed there. */
export interface SecretField extends RouteSecret {
  readonly field: RouteField;
  readonly host: string;
  readonly typed: string;
}

/** The secrets of the hops whose address is valid, nearest first. */
export function secretFields(form: RouteForm): readonly SecretField[] {
  if (form.kind === 'ssh')
    return hostsIn(form).flatMap(([place, typed]) => {
      const host = hostOf(typed);
      const secret = host && sshSecret(host);
      return secret
        ? [{ ...secret, field: `${place}.secret` as const, host: host.host, typed: typed.secret }]
        : [];
    });
  const route = routeOf(form);
  if (route?.kind !== 'socks5' && route?.kind !== 'http-proxy') return [];
  const secret = proxySecret(route);
  return secret ? [{ ...secret, field: 'proxyPassword', host: route.host, typed: form.proxyPassword }] : [];
}
