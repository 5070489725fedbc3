import { create, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MemberListResponseSchema } from '../gen/cluster_pb';
import { ResponseHeaderSchema } from '../gen/header_pb';
import { StatusResponseSchema } from '../gen/maintenance_pb';
import { MAX_FIELDS } from '../limits';
import { decoded, decodedHeader } from './answer';

describe('an answer that is decoded to messages', () => {
  it('is what the general decoder makes of it', () => {
    const status = create(StatusResponseSchema, {
      header: { clusterId: 2n ** 64n - 1n, revision: 7n },
      version: '3.6.0',
      errors: ['a', 'b'],
    });
    expect(decoded(StatusResponseSchema, toBinary(StatusResponseSchema, status))).toEqual(status);
  });

  it('may have 200,000 fields', () => {
    const bytes = new Uint8Array(2 * MAX_FIELDS).map((_, at) => (at % 2 === 0 ? 0x12 : 0));
    expect(decoded(MemberListResponseSchema, bytes).members).toHaveLength(MAX_FIELDS);
  });

  it('is refused with one more', () => {
    const bytes = Buffer.from('1200'.repeat(MAX_FIELDS + 1), 'hex');
    expect(() => decoded(MemberListResponseSchema, bytes)).toThrow('too-many-fields');
  });

  it('keeps nothing of fields that nobody knows', () => {
    const { $unknown } = decoded(StatusResponseSchema, Uint8Array.of(0xa2, 6, 1, 7));
    expect($unknown).toBeUndefined();
  });
});

it('a header that is read by hand is what the general decoder makes of it', () => {
  // Small figures share their lowest byte often.
  const figure = (bits: bigint) =>
    fc.oneof(fc.bigInt(0n, 1024n), fc.bigInt(0n, 2n ** 50n), fc.bigInt(0n, 2n ** bits - 1n));
  const id = figure(64n);
  fc.assert(
    fc.property(fc.record({ clusterId: id, memberId: id, revision: figure(63n), raftTerm: id }), (fields) => {
      const header = create(ResponseHeaderSchema, fields);
      expect(decodedHeader(toBinary(ResponseHeaderSchema, header))).toEqual(header);
    }),
    { numRuns: 2000 },
  );
});
