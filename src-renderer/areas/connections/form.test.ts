import type { RemoteConnection } from '@shared/contract/connections';
import type { FailureValue } from '@shared/contract/base/failures';
import { describe, expect, it } from 'vitest';
import { fieldOf } from './failure-field';
import {
  accessOf,
  draftOf,
  emptyForm,
  formOf,
  problemsOf,
  savedSecretFields,
  usesKept,
  withPasted,
} from './form';
import { directForm, emptyHost } from './route/route-form';

const prod: RemoteConnection = {
  id: 'c1',
  name: 'prod',
  colour: 'red',
  endpoints: ['https://a:2379', 'https://b:2379'],
  user: 'root',
  hasPassword: true,
  tls: { ca: '/ca.pem', certificate: null, key: null, serverName: 'etcd.example', skipVerify: false },
  roundTripMs: 5000,
  access: 'read-write',
  namespace: '',
  route: { kind: 'direct' },
  savedSecrets: [],
};
const secure = { endpoints: 'https://a:2379' };
const filled = { ...emptyForm('indigo'), name: 'prod', endpoints: 'http://a:2379' };

describe('the form of a connection', () => {
  it('gives back what it was made from, and keeps the password that it does not know', () => {
    const { id, hasPassword, savedSecrets, ...kept } = prod;
    expect([id, hasPassword, savedSecrets]).toEqual(['c1', true, []]);
    expect(draftOf(formOf(prod))).toEqual({ ...kept, password: null });
  });

  it.each([null, 99, 30_001, 1.5])('is not sent with a slowest round trip of %s', (roundTripMs) => {
    expect(problemsOf({ ...filled, roundTripMs }).roundTripMs?.key).toBe('connections.form.roundTripInvalid');
    expect(draftOf({ ...filled, roundTripMs })).toBeNull();
    expect(draftOf({ ...filled, roundTripMs: 100 })).toMatchObject({ roundTripMs: 100 });
  });

  it('sends no password without a user', () => {
    expect(draftOf({ ...filled, password: '' })).toMatchObject({ user: null, password: null });
    expect(draftOf({ ...filled, user: ' root ', password: 'pw ' })).toMatchObject({
      user: 'root',
      password: 'pw ',
    });
  });

  it('sends the password only when one was typed', () => {
    const form = formOf(prod);
    expect(usesKept(form)).toBe(true);
    expect(draftOf({ ...form, password: 'new' })).toMatchObject({ password: 'new' });
    expect(usesKept({ ...form, user: 'other' })).toBe(false);
    expect(usesKept(formOf({ ...prod, hasPassword: false }))).toBe(false);
  });

  it.each([
    ['a usable name', { name: 'a\u0007' }, 'name'],
    ['endpoints', { endpoints: 'a' }, 'endpoints'],
    ['the user of a password', { password: 'pw' }, 'user'],
    ['the key of a certificate', { ...secure, certificate: '/c.pem' }, 'key'],
    ['the certificate of a key', { ...secure, key: '/k.pem' }, 'certificate'],
  ])('asks for %s', (_name, part, field) => {
    const form = { ...filled, ...part };
    expect(Object.keys(problemsOf(form))).toEqual([field]);
    expect(draftOf(form)).toBeNull();
  });

  it('sends nothing of TLS while no endpoint speaks it', () => {
    const form = { ...filled, ca: '/ca.pem', certificate: '/c.pem', skipVerify: true };
    expect(draftOf(form)?.tls).toEqual({
      ca: null,
      certificate: null,
      key: null,
      serverName: null,
      skipVerify: false,
    });
    expect(draftOf({ ...form, ...secure, key: '/k.pem' })?.tls).toMatchObject({
      ca: '/ca.pem',
      skipVerify: true,
    });
  });

  it('can be tested without a name', () => {
    expect(draftOf({ ...filled, name: '' }, 'unnamed')?.name).toBe('unnamed');
    expect(draftOf({ ...filled, name: '', endpoints: '' }, 'unnamed')).toBeNull();
  });

  it('takes a host and a port alone for TLS when its files are given', () => {
    const form = { ...filled, endpoints: 'a:2379' };
    expect(draftOf(form)?.endpoints).toEqual(['http://a:2379']);
    expect(draftOf({ ...form, ca: '~/ca.pem' })).toMatchObject({
      endpoints: ['https://a:2379'],
      tls: { ca: '~/ca.pem' },
    });
  });

  it('keeps nothing of the previous connection but its name when endpoints are pasted', () => {
    const previous = {
      ...filled,
      ...{ user: 'me', password: 'mine', ca: '/ca.pem', certificate: '/c.pem', key: '/k.pem' },
      ...{ serverName: 'x', skipVerify: true, roundTripMs: 9000 },
    };
    expect(withPasted(previous, { endpoints: ['b:1'] })).toEqual({
      ...emptyForm('indigo'),
      name: 'prod',
      endpoints: 'b:1',
    });
    expect(withPasted(previous, { endpoints: ['https://b:1'], user: 'root', ca: '/new.pem' })).toEqual({
      ...emptyForm('indigo'),
      ...{ name: 'prod', endpoints: 'https://b:1', user: 'root', ca: '/new.pem' },
    });
  });

  it('is completed by what is pasted without endpoints', () => {
    const form = { ...filled, user: 'me', password: 'mine', serverName: 'x' };
    expect(withPasted(form, { user: 'root', ca: '/ca.pem' })).toEqual({
      ...form,
      ...{ user: 'root', password: '', ca: '/ca.pem' },
    });
  });
});

describe('a failure', () => {
  const endpoint = 'https://a:2379';
  const failures: readonly (readonly [FailureValue, string | null])[] = [
    [{ code: 'AUTH_FAILED', data: { endpoint, user: 'root' } }, 'password'],
    [{ code: 'AUTH_REQUIRED', data: { endpoint } }, 'user'],
    [
      { code: 'CERTIFICATE_UNREADABLE', data: { part: 'ca', path: '/ca.pem', reason: { kind: 'missing' } } },
      'ca',
    ],
    [{ code: 'CERTIFICATE_OTHER_NAME', data: { endpoint, asked: 'a', names: 'b' } }, 'serverName'],
    [{ code: 'NAME_TAKEN', data: { name: 'prod' } }, 'name'],
    [{ code: 'ENDPOINT_UNREACHABLE', data: { endpoint, reason: { kind: 'refused' } } }, null],
  ];
  it.each(failures)('%o stands beside its field', (failure, field) => {
    expect(fieldOf(failure, filled)).toBe(field);
  });
});

it('the saved password does not go to other endpoints that were pasted', () => {
  const pasted = (endpoint: string) => withPasted(formOf(prod), { endpoints: [endpoint], user: 'root' });
  expect(problemsOf(pasted('https://a:2379'))).toEqual({});
  expect(Object.keys(problemsOf(pasted('http://a:2379')))).toEqual(['password']);
  expect(problemsOf({ ...pasted('https://c:2379'), password: 'typed' })).toEqual({});
});

it.each([
  [{ skipVerify: true }, true],
  [{ ca: '/other.pem' }, true],
  [{ endpoints: prod.endpoints, ca: '/ca.pem' }, false],
  [{ certificate: '/me.pem', key: '/me.key' }, false],
])('after a paste of %j, the password must be typed again: %s', (pasted, asks) => {
  const form = withPasted(formOf(prod), { ...pasted, user: 'root' });
  expect('password' in problemsOf(form)).toBe(asks);
});

it.each([
  ['https://c:2379', false],
  ['http://a:2379', true],
  ['https://a:2379 http://b:2379', true],
])('after %s is typed into a TLS connection, the password must be typed again: %s', (endpoints, asks) => {
  expect('password' in problemsOf({ ...formOf(prod), endpoints })).toBe(asks);
});

describe('the access of a connection', () => {
  const ssh = { ...directForm, kind: 'ssh' } as const;
  it.each([
    ['a new one on this machine', { endpoints: 'localhost:1 unix:///run/etcd.sock' }, 'read-write'],
    ['a new one on another machine', { endpoints: '127.0.0.1:1 db:1' }, 'confirm'],
    ['a new one behind a route', { endpoints: '127.0.0.1:1', route: ssh }, 'confirm'],
    ['a new one to Kubernetes', { route: { ...ssh, preset: 'k3s' } }, 'read-only'],
    ['one whose access was chosen', { access: 'read-write' }, 'read-write'],
    ['a saved one', formOf(prod), 'read-write'],
  ] as const)('for %s', (_, part, access) => {
    expect(accessOf({ ...filled, ...part })).toBe(access);
  });
});

describe('the route of a connection', () => {
  const server = { host: 'db', port: null, user: 'ann', signIn: 'password', keyFile: null } as const;
  const jump = { host: '::1', port: 2222, user: '', signIn: 'key', keyFile: '/id' } as const;
  const behind: RemoteConnection = {
    ...prod,
    route: { kind: 'ssh', server, jumps: [jump] },
    savedSecrets: ['ssh-password:ann@db:'],
  };

  it.each<RemoteConnection['route']>([
    behind.route,
    { kind: 'system-ssh', host: 'db', port: 22, user: 'ann@corp' },
    { kind: 'socks5', host: '::1', port: 1080, user: 'ann' },
    { kind: 'http-proxy', host: 'proxy', port: 3128, user: '' },
    { kind: 'kubectl', context: 'arn:aws/x', namespace: 'db', pod: 'etcd-0' },
  ])('comes back from the form as it went in: $kind', (route) => {
    expect(draftOf(formOf({ ...prod, route }))?.route).toEqual(route);
  });

  it('sends only the secrets that were typed, and does not offer a saved one to another host', () => {
    const form = formOf(behind);
    expect([draftOf(form)?.secrets, [...savedSecretFields(form)]]).toEqual([undefined, ['server.secret']]);
    const other = { ...emptyHost, address: 'ssh bob@other', signIn: 'password', secret: 'pw' } as const;
    const moved = { ...form, route: { ...form.route, server: other } };
    expect(savedSecretFields(moved).size).toBe(0);
    expect(draftOf(moved)).toMatchObject({
      secrets: { 'ssh-password:bob@other:': 'pw' },
      sendSavedPassword: true,
    });
  });

  it('stays when a command is pasted', () => {
    expect(withPasted(formOf(behind), { endpoints: ['b:1'] }).route).toEqual(formOf(behind).route);
  });

  it.each<[FailureValue, string]>([
    [{ code: 'ROUTE_PASSWORD_REFUSED', data: { hop: 'ann@10.0.0.5:22' } }, 'server.secret'],
    [{ code: 'SSH_KEY_LOCKED', data: { path: '/id' } }, 'jump0.secret'],
    [{ code: 'PRESET_FAILED', data: { folder: '/', reason: { kind: 'password-needed' } } }, 'sudoPassword'],
  ])('asks for a secret in its field after %o', (failure, field) => {
    expect(fieldOf(failure, formOf(behind))).toBe(field);
  });

  it('is not saved with a preset until the user agrees to sudo', () => {
    const route = { ...formOf(behind).route, preset: 'rke2' } as const;
    const form = { ...filled, endpoints: '127.0.0.1:2379', ca: '/unused.pem', route };
    expect(Object.keys(problemsOf(form))).toEqual(['sudoAgreed']);
    expect(draftOf({ ...form, route: { ...route, sudoAgreed: true } })).toMatchObject({
      endpoints: ['https://127.0.0.1:2379'],
      access: 'read-only',
      tls: { ca: null, preset: { kind: 'rke2', sudoAgreed: true } },
    });
  });
});

describe('the metrics addresses', () => {
  it.each([
    ['', undefined],
    ['a:2381, https://b:2381/metrics', ['http://a:2381', 'https://b:2381']],
  ])('are read from “%s”', (metricsUrls, read) => {
    expect(draftOf({ ...filled, metricsUrls })).toHaveProperty('name');
    expect(draftOf({ ...filled, metricsUrls })?.metricsUrls).toEqual(read);
  });

  it.each(['http://a', 'http://a:2381/health', 'http://root:secret@a:2381'])('refuse %s', (metricsUrls) => {
    expect(problemsOf({ ...filled, metricsUrls })).toHaveProperty('metricsUrls');
  });
});
