import type { ConnectionSettings } from '@shared/contract/connection-files';
import { CLIENT_KEY_PASSPHRASE, newRecipients, sudoSecretName } from '@shared/contract/connection-secrets';
import {
  type ConnectionAccess,
  connectionName,
  connectionNamespace,
  type ConnectionColour,
  type ConnectionDraft,
  ROUND_TRIP_MS,
  type RemoteConnection,
  type TlsOptions,
} from '@shared/contract/connections';
import { PRESET_START } from '@shared/contract/kubernetes-presets';
import { startingAccess } from '@shared/contract/starting-access';
import * as v from 'valibot';
import type { Words } from '../../i18n/text';
import { isWhole, numberIn, type TypedNumber } from '../../ui/form/typed-number';
import { formatNumber } from '../../words/format';
import { defineKeptForm } from '../../ui/form/kept-form';
import { anyBare, anySecure, readEndpoints, splitEndpoints, urlOf } from './endpoints';
import type { PastedConnection } from './pasted/pasted';
import {
  directForm,
  type RouteField,
  type RouteForm,
  routeFormOf,
  routeOf,
  routeProblems,
  secretFields,
} from './route/route-form';

/** The dialog's input, as typed. */
export interface ConnectionForm {
  readonly name: string;
  readonly colour: ConnectionColour;
  /** null until the user chooses: see `accessOf`. */
  readonly access: ConnectionAccess | null;
  readonly route: RouteForm;
  /** One per line. */
  readonly endpoints: string;
  readonly user: string;
  /** '' while `user` equals `keptFor`: the password that the engine keeps. */
  readonly password: string;
  /** The user whose password the engine keeps; '' for none. */
  readonly keptFor: string;
  /** Set when that password was saved for TLS endpoints only. It is withheld once one of them has no TLS. */
  readonly wasEncrypted?: true;
  /** Set once a paste changes which servers are reached or trusted. The saved password is then withheld. */
  readonly isElsewhere?: true;
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
  /** '' keeps the saved one. */
  readonly keyPassphrase: string;
  readonly serverName: string;
  readonly skipVerify: boolean;
  /** null while the field is empty. */
  readonly roundTripMs: TypedNumber;
  readonly namespace: string;
  /** Separated by commas or spaces; '' for the endpoints. */
  readonly metricsUrls: string;
  /** The connection as it is saved; null for a new one. */
  readonly saved: RemoteConnection | null;
}
export type FormField =
  Exclude<keyof ConnectionForm, 'keptFor' | 'wasEncrypted' | 'isElsewhere' | 'saved' | 'route'> | RouteField;

/** What is wrong with some of the fields. */
export type FormProblems = Readonly<Partial<Record<FormField, Words>>>;

/** A new connection, in that colour. */
export function emptyForm(colour: ConnectionColour, endpoints: readonly string[] = []): ConnectionForm {
  return {
    name: '',
    colour,
    access: null,
    route: directForm,
    endpoints: endpoints.join('\n'),
    user: '',
    password: '',
    keptFor: '',
    ca: '',
    certificate: '',
    key: '',
    keyPassphrase: '',
    serverName: '',
    skipVerify: false,
    roundTripMs: ROUND_TRIP_MS.usual,
    namespace: '',
    metricsUrls: '',
    saved: null,
  };
}

/** A connection that has no secrets yet, such as one from a file. */
export function formOfSettings(settings: ConnectionSettings): ConnectionForm {
  const { name, colour, access, route, endpoints, user, tls, roundTripMs, namespace } = settings;
  return {
    ...emptyForm(colour, endpoints),
    name,
    access,
    route: routeFormOf(route, tls.preset),
    user: user ?? '',
    ca: tls.ca ?? '',
    certificate: tls.certificate ?? '',
    key: tls.key ?? '',
    serverName: tls.serverName ?? '',
    skipVerify: tls.skipVerify,
    roundTripMs,
    namespace,
    metricsUrls: settings.metricsUrls?.join(', ') ?? '',
  };
}

export function formOf(saved: RemoteConnection): ConnectionForm {
  const { endpoints, user, hasPassword } = saved;
  return {
    ...formOfSettings(saved),
    keptFor: hasPassword && user !== null ? user : '',
    ...(hasPassword && endpoints.every(anySecure) && { wasEncrypted: true }),
    saved,
  };
}

/** The access that was chosen. Until then, it follows where the connection leads. */
export function accessOf(form: ConnectionForm): ConnectionAccess {
  if (form.access) return form.access;
  if (form.route.preset) return PRESET_START.access;
  const read = readEndpoints(form.endpoints);
  return 'endpoints' in read ? startingAccess(read.endpoints, form.route.kind) : 'confirm';
}

/**
 * Applies pasted settings. When they name endpoints they stand for a connection of their own, and nothing of the
 * previous one stays but what a paste cannot say, such as its name, access and route; otherwise they complete the form.
 */
export function withPasted(form: ConnectionForm, pasted: PastedConnection): ConnectionForm {
  const { endpoints, user, password, ...tls } = pasted;
  const { name, colour, keptFor, access, route, namespace, saved } = form;
  const next = {
    ...(endpoints ? { ...emptyForm(colour), name, keptFor, access, route, namespace, saved } : form),
    ...tls,
    ...(endpoints && { endpoints: endpoints.join('\n') }),
    ...(route.preset && { metricsUrls: form.metricsUrls }),
    ...(user !== undefined && { user, password: password ?? '' }),
  };
  const isElsewhere = form.isElsewhere ?? (leadElsewhere(form, endpoints ?? []) || trustsOthers(form, next));
  return isElsewhere ? { ...next, isElsewhere } : next;
}

/** Whether a saved password would go to a server that is unverified, or verified with a different CA file. */
function trustsOthers(before: ConnectionForm, after: ConnectionForm): boolean {
  if (before.keptFor === '' || before.skipVerify || !usesTls(before)) return false;
  return after.skipVerify || ![null, filled(before.ca)].includes(filled(after.ca));
}

/** Whether pasted endpoints would get a saved password that is meant for others. */
export function leadElsewhere({ keptFor, endpoints }: ConnectionForm, pasted: readonly string[]): boolean {
  const known = new Set(splitEndpoints(endpoints));
  // Without a scheme it may lose its TLS, so it only matches a plain endpoint.
  return keptFor !== '' && pasted.some((each) => !known.has(urlOf(each, 'http')));
}

/** What keeps the form from being submitted, by field. An empty name is allowed. A test ignores the name. */
export function problemsOf(form: ConnectionForm): FormProblems {
  const problems: Partial<Record<FormField, Words>> = routeProblems(form.route);
  if (form.name.trim() !== '' && !v.is(connectionName, form.name))
    problems.name = { key: 'connections.form.nameInvalid', named: {} };
  const read = readEndpoints(form.endpoints, bareScheme(form));
  if ('problem' in read) {
    const { key, endpoint } = read.problem;
    problems.endpoints = { key: `connections.endpoint.${key}`, named: { endpoint } };
  } else if (form.route.preset && !read.endpoints.every(anySecure))
    problems.endpoints = { key: 'routes.problem.presetTls', named: {} };
  const metrics = readMetricsUrls(form);
  if ('problem' in metrics) {
    const { key, endpoint } = metrics.problem;
    problems.metricsUrls =
      key === 'user'
        ? { key: 'connections.form.metricsUser', named: {} }
        : { key: `connections.endpoint.${key}`, named: { endpoint } };
  }
  if (!v.is(connectionNamespace, form.namespace))
    problems.namespace = { key: 'connections.form.namespaceInvalid', named: {} };
  if (form.user.trim() === '' && form.password !== '')
    problems.user = { key: 'connections.form.userMissing', named: {} };
  if (usesKept(form) && isWithheld(form))
    problems.password = { key: 'connections.form.passwordElsewhere', named: {} };
  const { certificate, key } = tlsOf(form);
  if (certificate !== null && key === null) problems.key = { key: 'connections.form.keyMissing', named: {} };
  if (key !== null && certificate === null)
    problems.certificate = { key: 'connections.form.certificateMissing', named: {} };
  if (!isWhole(form.roundTripMs, ROUND_TRIP_MS.min, ROUND_TRIP_MS.max)) {
    const named = { min: formatNumber(ROUND_TRIP_MS.min), max: formatNumber(ROUND_TRIP_MS.max) };
    problems.roundTripMs = { key: 'connections.form.roundTripInvalid', named };
  }
  return problems;
}

/** An address may be typed with the path that a scraper's settings have. */
function readMetricsUrls({ metricsUrls }: ConnectionForm): ReturnType<typeof readEndpoints> {
  const typed = splitEndpoints(metricsUrls).map((each) =>
    each.replace(/^(https?:\/\/[^/]+|[^/]+)\/metrics\/?$/i, '$1'),
  );
  return typed.length === 0 ? { endpoints: [] } : readEndpoints(typed.join(' '), 'http');
}

/** The scheme of endpoints that were typed without one: that of the others, and TLS if its files are given. */
export function bareScheme({
  endpoints,
  ca,
  certificate,
  key,
  skipVerify,
  route,
}: ConnectionForm): 'http' | 'https' {
  const hasFiles = [ca, certificate, key].some((path) => path.trim() !== '');
  return anySecure(endpoints) || hasFiles || skipVerify || route.preset ? 'https' : 'http';
}

/** Whether one of the endpoints, as typed so far, uses TLS. */
export function usesTls(form: ConnectionForm): boolean {
  return anySecure(form.endpoints) || (anyBare(form.endpoints) && bareScheme(form) === 'https');
}

/** The TLS settings; none while no endpoint uses TLS, because the fields are hidden then. */
function tlsOf(form: ConnectionForm): TlsOptions {
  const { ca, certificate, key, serverName, skipVerify } = form;
  const noFiles = { ca: null, certificate: null, key: null };
  if (!usesTls(form)) return { ...noFiles, serverName: null, skipVerify: false };
  const { preset, sudoAgreed } = form.route;
  const verifying = { serverName: filled(serverName), skipVerify };
  if (preset) return { ...noFiles, ...verifying, preset: { kind: preset, sudoAgreed } };
  return { ca: filled(ca), certificate: filled(certificate), key: filled(key), ...verifying };
}

function filled(text: string): string | null {
  return text.trim() === '' ? null : text.trim();
}

/**
 * The form in the engine's format, under the name that `nameless` gives when its own is empty; null while it has
 * problems.
 */
export function draftOf(form: ConnectionForm, nameless = ''): ConnectionDraft | null {
  const read = readEndpoints(form.endpoints, bareScheme(form));
  const route = routeOf(form.route);
  if (Object.keys(problemsOf(form)).length > 0 || !('endpoints' in read) || !route) return null;
  const user = filled(form.user);
  const metrics = readMetricsUrls(form);
  const metricsUrls = 'endpoints' in metrics ? [...metrics.endpoints] : [];
  const typed = secretsOf(form).filter((secret) => secret.typed !== '');
  return {
    name: form.name.trim() || nameless,
    colour: form.colour,
    access: accessOf(form),
    route,
    endpoints: [...read.endpoints],
    user,
    password: user === null || form.password === '' ? null : form.password,
    tls: tlsOf(form),
    roundTripMs: numberIn(form.roundTripMs) ?? ROUND_TRIP_MS.usual,
    namespace: form.namespace,
    ...(metricsUrls.length > 0 && { metricsUrls }),
    ...(typed.length > 0 && { secrets: Object.fromEntries(typed.map((each) => [each.name, each.typed])) }),
    // The hint of the password names them.
    ...(passwordRecipients(form).length > 0 && { sendSavedPassword: true }),
  };
}

/** The secrets that the form can use besides the etcd password, with the names that the engine keeps them under. */
function secretsOf(form: ConnectionForm): readonly { field: FormField; name: string; typed: string }[] {
  const route = routeOf(form.route);
  const { key, preset } = tlsOf(form);
  const ofKey = { field: 'keyPassphrase', name: CLIENT_KEY_PASSPHRASE, typed: form.keyPassphrase } as const;
  const sudo = preset && route && { name: sudoSecretName(route), typed: form.route.sudoPassword };
  return [
    ...secretFields(form.route),
    ...(key === null ? [] : [ofKey]),
    ...(sudo ? [{ ...sudo, field: 'sudoPassword' } as const] : []),
  ];
}

/** The fields whose secret the engine has. */
export function savedSecretFields(form: ConnectionForm): ReadonlySet<FormField> {
  const isSaved = (name: string) => form.saved?.savedSecrets.includes(name);
  return new Set(secretsOf(form).flatMap(({ field, name }) => (isSaved(name) ? [field] : [])));
}

/** Whether a secret was typed besides the etcd password. */
export function hasTypedSecret(form: ConnectionForm): boolean {
  return secretsOf(form).some(({ typed }) => typed !== '');
}

/** The endpoints that would get the saved password, although it was not saved for them. */
export function passwordRecipients(form: ConnectionForm): readonly string[] {
  const read = readEndpoints(form.endpoints, bareScheme(form));
  const route = routeOf(form.route);
  if (!form.saved || !usesKept(form) || !route || !('endpoints' in read)) return [];
  return newRecipients(form.saved, { endpoints: [...read.endpoints], route, tls: tlsOf(form) });
}

/** Whether the password that the engine keeps would be used. */
export function usesKept({ user, password, keptFor }: ConnectionForm): boolean {
  return keptFor !== '' && password === '' && user.trim() === keptFor;
}

/** Whether the saved password must be typed again, because it would reach other servers or lose its encryption. */
export function isWithheld(form: ConnectionForm): boolean {
  const read = readEndpoints(form.endpoints, bareScheme(form));
  const losesTls = form.wasEncrypted === true && 'endpoints' in read && !read.endpoints.every(anySecure);
  return form.isElsewhere ?? losesTls;
}

/** Unsaved input for a connection, by its id, or for a new one. Kept until it is saved or cancelled. */
export const useTypedConnections = defineKeptForm('connection', (): { typed: Partial<ConnectionForm> } => ({
  typed: {},
}));

/** Whether the input differs from `base`. */
export function isChanged(base: ConnectionForm, typed: Partial<ConnectionForm>): boolean {
  return JSON.stringify({ ...base, ...typed }) !== JSON.stringify(base);
}

/** Whether a change affects something that a test checked. */
export function isTested(part: Partial<ConnectionForm>): boolean {
  return Object.keys(part).some((field) => !['name', 'colour', 'access', 'metricsUrls'].includes(field));
}
