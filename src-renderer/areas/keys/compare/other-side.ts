import { fromText, startsWith } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { int64 } from '@shared/contract/base/numbers';
import type { FileSource, KeySource } from '@shared/contract/sources';
import * as v from 'valibot';
import { isSameConnection } from '../../../connection/choice';
import { t } from '../../../i18n/text';

export const otherKinds = ['folder', 'revision', 'file'] as const;

/** What a folder is compared with, as the form has it. */
export type OtherSide =
  | { readonly kind: 'folder'; readonly connection: ConnectionRef; readonly prefix: string }
  | { readonly kind: 'revision'; readonly revision: string }
  | { readonly kind: 'file'; readonly file: FileSource | null; readonly prefix: string };

interface Folder {
  readonly connection: ConnectionRef;
  readonly prefix: Uint8Array;
}

/** The source to compare `folder` with, or the sentence that says why there is none. */
export function sourceOf(other: OtherSide, folder: Folder): KeySource | string {
  if (other.kind === 'revision') {
    // The window writes revisions with thousands separators, and users copy them from there.
    const revision = other.revision.replaceAll(/[\s,]/g, '');
    const isValid = v.is(int64, revision) && BigInt(revision) > 0n;
    return isValid ? { kind: 'connection', ...folder, revision } : t('changes.compare.noRevision');
  }
  const parsed = fromText(other.prefix);
  if (!parsed.ok) return t('keys.create.escape', { found: parsed.found, position: parsed.at + 1 });
  const prefix = parsed.bytes;
  if (other.kind === 'file') return other.file ? { ...other.file, prefix } : t('changes.compare.noFile');
  const overlaps = startsWith(prefix, folder.prefix) || startsWith(folder.prefix, prefix);
  if (overlaps && isSameConnection(other.connection, folder.connection)) return t('changes.compare.overlaps');
  return { kind: 'connection', connection: other.connection, prefix };
}
