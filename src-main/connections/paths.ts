import { homedir } from 'node:os';
import type { ConnectionDraft } from '@shared/contract/connections';
import { withHome } from '../base/files/typed-path';

/** The draft with the paths that the typed ones stand for: see `withHome`. */
export function withFullPaths(draft: ConnectionDraft, home: string = homedir()): ConnectionDraft {
  const full = (path: string | null) => (path === null ? null : withHome(path, home));
  const { ca, certificate, key } = draft.tls;
  return { ...draft, tls: { ...draft.tls, ca: full(ca), certificate: full(certificate), key: full(key) } };
}
