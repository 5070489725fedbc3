import type { ToolchainState } from '../contract/toolchain';
import { isVersion } from '../etcd/versions';

export type EtcdChoice = { readonly path: string } | { readonly download: string };

/** `3.6` fits each of its patches, and `3.5.16` also a distribution's `3.5.16+dfsg1`. */
export function fits(version: string, wanted: string): boolean {
  return version === wanted || version.startsWith(`${wanted}.`) || version.startsWith(`${wanted}+`);
}

/** An installed etcd of that version, or else the release to download; null when neither exists. Without a version, the default one. */
export function etcdOfVersion(
  { installs, preferred, offered }: Pick<ToolchainState, 'installs' | 'preferred' | 'offered'>,
  wanted: string | null,
): EtcdChoice | null {
  const isWanted = (version: string) => wanted === null || fits(version, wanted);
  const usable = installs
    .flatMap(({ path, version, problem }) =>
      version && !problem && isWanted(version) ? { path, version } : [],
    )
    .sort((a, b) => b.version.localeCompare(a.version, 'en', { numeric: true }));
  const installed = usable.find(({ path }) => path === preferred) ?? usable[0];
  if (installed) return { path: installed.path };
  const download = wanted !== null && isVersion(wanted) ? wanted : offered.find(isWanted);
  return download === undefined ? null : { download };
}
