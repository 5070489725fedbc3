import { createPrivateKey, X509Certificate } from 'node:crypto';
import { textDecoderFor } from '@shared/text-file';
import { readBytesSync } from '../../base/files/regular-file';

/** A bundle of all public CAs takes about 0.2 MiB. Bytes. */
const MAX_BYTES = 1024 * 1024;

const PEM_START = '-----BEGIN ';
const BASE64 = /^[\w+/=\s-]+$/;
const KEY_TYPES = ['pkcs8', 'pkcs1', 'sec1'] as const;

/** Reads a file of certificates or keys: see `pemOf`. Throws as `readBytesSync`. */
export function readPemFile(path: string): string {
  return pemOf(readBytesSync(path, MAX_BYTES));
}

/**
 * The PEM text of a file in PEM or DER, or in base64 of either, as a Secret or a kubeconfig has it. Returns '' for any
 * other file.
 */
export function pemOf(bytes: Uint8Array): string {
  // Only the blocks count, and they are ASCII. OpenSSL writes names around them in any encoding.
  const text = textDecoderFor(bytes, { fatal: false }).decode(bytes);
  if (text.includes(PEM_START)) return text;
  return BASE64.test(text) ? pemOf(Buffer.from(text, 'base64')) : fromDer(Buffer.from(bytes));
}

function fromDer(der: Buffer): string {
  const readers = [
    () => new X509Certificate(der).toString(),
    ...KEY_TYPES.map((type) => () => {
      const key = createPrivateKey({ key: der, format: 'der', type });
      return key.export({ format: 'pem', type: 'pkcs8' }).toString();
    }),
  ];
  for (const read of readers) {
    try {
      return read();
    } catch {
      // DER does not say what it holds, so the next reader tries.
    }
  }
  return '';
}
