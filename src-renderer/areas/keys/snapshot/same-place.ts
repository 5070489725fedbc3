import { startsWith } from '@shared/bytes';

/** The namespaces of the snapshot and of the cluster's connection. */
interface Namespaces {
  readonly from: Uint8Array;
  readonly to: Uint8Array;
}

/**
 * The two prefixes that mean the same keys of etcd in two connections. A folder that reaches beyond the target's namespace is narrowed
 * to that. null when the target sees nothing of it.
 */
export function samePlace(
  { path, isFolder }: { readonly path: Uint8Array; readonly isFolder: boolean },
  { from, to }: Namespaces,
): { readonly source: Uint8Array; readonly target: Uint8Array } | null {
  const whole = new Uint8Array([...from, ...path]);
  // etcd has no empty key, so a key that equals the namespace has no name in it.
  if (startsWith(whole, to) && (isFolder || whole.length > to.length))
    return { source: path, target: whole.slice(to.length) };
  if (isFolder && startsWith(to, whole)) return { source: to.slice(from.length), target: new Uint8Array(0) };
  return null;
}
