import type { UpdateCheck } from '@shared/contract/app';
import { jsonOf } from '@shared/values/json';
import * as v from 'valibot';
import { downloadText, STALL_MS } from '../toolchain/download';
import { compareVersions, readVersion } from '../toolchain/version';

/** What we read of GitHub's "Get the latest release". The page becomes a link, so it must be a web address. */
const latestRelease = v.object({
  tag_name: v.string(),
  html_url: v.pipe(v.string(), v.regex(/^https?:\/\//), v.url()),
});

/**
 * Compares the app's `version` with the latest release. The build replaces the variable with its value, so the address
 * cannot be changed later. Uses the proxy that downloads use. DOWNLOAD_FAILED, CANCELLED.
 */
export async function checkForUpdates(
  version: string,
  signal = new AbortController().signal,
  address = process.env['QUORATE_RELEASES_URL'],
): Promise<UpdateCheck> {
  if (!address) return { kind: 'noAddress' };
  const answer = await downloadText(address, { environment: process.env, stallMs: STALL_MS }, signal);
  if (answer === null) return { kind: 'noRelease' };
  const release = v.safeParse(latestRelease, jsonOf(answer));
  if (!release.success) return { kind: 'unreadable' };
  const [latest, own] = [readVersion(release.output.tag_name), readVersion(version)];
  if (!latest || !own) return { kind: 'unreadable' };
  if (compareVersions(latest, own) <= 0) return { kind: 'upToDate' };
  return { kind: 'newer', version: latest.text, url: release.output.html_url };
}
