import type { ConnectionDraft } from '@shared/contract/connections';

export const noTls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };

/** What the contract fills in when a draft omits it. */
export const usualSettings = { access: 'read-write', namespace: '', route: { kind: 'direct' } } as const;

/** A draft of a direct connection without a user, under a name of its own. */
export function draftOf(endpoints: readonly string[], more: Partial<ConnectionDraft> = {}): ConnectionDraft {
  const draft = { colour: 'teal' as const, user: null, password: null, tls: noTls, roundTripMs: 2000 };
  return {
    ...draft,
    ...usualSettings,
    name: `connection ${Math.random()}`,
    endpoints: [...endpoints],
    ...more,
  };
}
