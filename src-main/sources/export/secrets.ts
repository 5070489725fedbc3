import { isUtf8 } from 'node:buffer';
import { MASK } from '@shared/values/secrets';
import type { Entry } from '../../base/bytes/entry';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { maskedValue } from '../../base/secrets/verdict';

/** See `Values.contents`. */
export type Decode = (entries: readonly Entry[]) => Promise<(Uint8Array | null)[]>;

/**
 * The masked text of each entry that holds a secret, in the page's order. Like the value pane, it also judges what a
 * binary value decodes to, and hides one that is too complex to decode.
 */
export async function secretsIn(
  page: readonly Entry[],
  decode: Decode,
  signal: AbortSignal,
): Promise<Map<Entry, string>> {
  const contents = new Map<Entry, Uint8Array | null>();
  for (let binary = page.filter(({ value }) => !isUtf8(value)); binary.length > 0;) {
    const decoded = await decode(binary);
    for (const [at, entry] of binary.slice(0, decoded.length).entries())
      contents.set(entry, decoded[at] ?? null);
    binary = binary.slice(decoded.length);
  }
  const secrets = new Map<Entry, string>();
  const yielder = new EventLoopYielder();
  for (const entry of page) {
    const content = contents.get(entry);
    const masked = content === null ? MASK : maskedValue(entry.key, content ?? entry.value);
    if (masked !== null) secrets.set(entry, masked);
    if (yielder.isDue) await yielder.yieldNow(signal);
  }
  return secrets;
}
