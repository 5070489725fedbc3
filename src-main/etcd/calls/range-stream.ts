import type { KeyRange } from '@shared/contract/keys';
import { nextKey } from '@shared/key-ranges';
import { MalformedMessage, Fields } from '../fields';
import { KV } from '../gen/kv_pb';
import { undecoded } from '../client/answer';
import type { EtcdClient } from '../client/client';
import { linkedAbort } from '../signals';
import { checkPage, type RawPage, rawPage } from './raw-range';

const rawStream = { ...KV.method.rangeStream, output: undecoded() };

/**
 * Streams the keys of a range at a revision, without values, at the caller's pace; since etcd 3.7, TOO_OLD_FOR before.
 * One member answers, in parts that double up to about 1.5 MiB. So on a slow link it ends early, before a part would
 * miss `deadlineMs`. A broken stream is not resumed. CANCELLED when a part does miss it; REVISION_COMPACTED, also in
 * the middle; throws MalformedMessage.
 */
export async function* rangeStream(
  client: EtcdClient,
  range: KeyRange & { readonly revision: bigint },
  { signal, deadlineMs }: { readonly signal: AbortSignal; readonly deadlineMs: number },
): AsyncGenerator<RawPage, void, undefined> {
  const silence = linkedAbort(signal);
  const timer = setTimeout(() => silence.abort(), deadlineMs);
  const options = { signal: silence.signal };
  let from = range.key;
  let askedAt = performance.now();
  try {
    for await (const answer of client.receive(rawStream, { ...range, keysOnly: true }, options)) {
      // Its only field is a RangeResponse.
      const fields = new Fields(answer.value, 0, answer.value.length);
      if (!fields.next()) throw new MalformedMessage('no-message');
      checkPage(fields.view(), { limit: 0n });
      const page = rawPage({ ...answer, value: fields.view() }, from);
      if (!page.lastKey) return;
      from = nextKey(page.lastKey);
      const isSlow = performance.now() - askedAt > deadlineMs / 3;
      yield page;
      if (isSlow) return;
      askedAt = performance.now();
      timer.refresh();
    }
  } finally {
    clearTimeout(timer);
    await silence.dispose();
  }
}
