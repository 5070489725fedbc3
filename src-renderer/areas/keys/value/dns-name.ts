import { toText } from '@shared/bytes';

/** The name that CoreDNS serves from a key under its default path, which has the labels in reverse; null for other keys. */
export function dnsNameOf(key: Uint8Array): string | null {
  const path = /^\/skydns\/([\w*/-]{1,254})$/.exec(toText(key))?.[1];
  return path?.split('/').filter(Boolean).reverse().join('.') ?? null;
}
