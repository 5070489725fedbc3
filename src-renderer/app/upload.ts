import { FILE_PIECE, type KeyFile } from '@shared/contract/sources';
import { engine } from '../rpc/engine';

interface Sending {
  readonly signal?: AbortSignal;
  /** Called with the size of each piece that has arrived. Bytes. */
  readonly sent?: (bytes: number) => void;
}

/** Sends a file of the window's machine to the engine, which keeps it in a private folder. */
export async function uploadFile(file: File, { sent, ...options }: Sending = {}): Promise<KeyFile> {
  let path: string | null = null;
  for (let at = 0; path === null || at < file.size; at += FILE_PIECE) {
    const bytes = new Uint8Array(await file.slice(at, at + FILE_PIECE).arrayBuffer());
    ({ path } = await engine.sources.upload({ path, bytes }, options));
    sent?.(bytes.length);
  }
  return { path, name: file.name };
}
