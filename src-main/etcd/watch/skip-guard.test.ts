import { create } from '@bufbuild/protobuf';
import { expect, it, onTestFinished, vi } from 'vitest';
import { RangeResponseSchema } from '../gen/kv_pb';
import { EtcdChannel } from '../client/channel';
import { Upstream } from '../client/upstream';
import { SkipGuard } from './skip-guard';
import type { WatchAnswer } from './watch-response';

const responseAt = (revision: bigint): WatchAnswer => ({
  revision,
  clusterId: 1n,
  isRequested: false,
  created: false,
  canceled: false,
  compactRevision: 0n,
  cancelReason: '',
  fragment: false,
  events: null,
});

it('one proof covers all responses that the member had made by then, so a slow link costs few round trips', async () => {
  const upstream = new Upstream(new EtcdChannel('http://127.0.0.1:1'), Date.now, vi.fn());
  onTestFinished(() => upstream.dispose());
  vi.spyOn(upstream, 'version', 'get').mockReturnValue('3.4.23');
  vi.spyOn(upstream.channel, 'unary').mockResolvedValue(
    create(RangeResponseSchema, { header: { revision: 1000n } }),
  );
  const guard = new SkipGuard(upstream, Uint8Array.of(1));
  const provenAt: bigint[] = [];
  for (let revision = 1n; revision <= 1000n; revision++) {
    if (!guard.doubts(responseAt(revision), revision)) continue;
    expect(await guard.prove(revision, new AbortController().signal)).toBe(true);
    provenAt.push(revision);
  }
  expect(provenAt).toEqual([101n, 1000n]);
});
