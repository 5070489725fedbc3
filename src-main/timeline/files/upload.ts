import { MAX_IMPORTED } from '@shared/contract/timeline';
import { Failure } from '../../base/failure';
import type { Transfers } from '../../sources/transfers';

export interface UploadedFile {
  readonly name: string;
  readonly chunks: Buffer[];
}

/** The content of files that a window has sent. They are deleted. IMPORT_REFUSED, TRANSFER_GONE. */
export async function takeUploads(
  files: readonly { readonly path: string; readonly name: string }[],
  transfers: Pick<Transfers, 'sizeOf' | 'take'>,
): Promise<UploadedFile[]> {
  if (files.reduce((sum, { path }) => sum + transfers.sizeOf(path), 0) > MAX_IMPORTED)
    throw new Failure('IMPORT_REFUSED', { why: 'too-large' });
  const taken = [];
  for (const { path, name } of files) taken.push({ name, chunks: await transfers.take(path) });
  return taken;
}
