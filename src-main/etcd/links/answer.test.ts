import { create, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MemberListResponseSchema } from '../gen/cluster_pb';
import { ResponseHeaderSchema } from '../gen/header_pb';
import { TxnResponseSchema } from '../gen/kv_pb';
import { StatusResponseSchema } from '../gen/maintenance_pb';
import { MOST_FIELDS, MOST_OTHER_FIELDS, MOST_TEXT_MIB } from '../limits';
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

  it('may have as many fields as any etcd sends', () => {
    const bytes = new Uint8Array(2 * MOST_FIELDS).map((_, at) => (at % 2 === 0 ? 0x12 : 0));
    expect(decoded(MemberListResponseSchema, bytes).members).toHaveLength(MOST_FIELDS);
  });

  it.each([
    ['members', MemberListResponseSchema, [0x12, 0]],
    ['fields that nobody knows', StatusResponseSchema, [0xa2, 6, 0]],
    ['headers', StatusResponseSchema, [0x0a, 0]],
    ['messages inside of one', TxnResponseSchema, [0x1a, 0]],
  ])('with too many %s is refused before it is decoded', (_, schema, field) => {
    const many = Buffer.from(field)
      .toString('latin1')
      .repeat(MOST_FIELDS + 1);
    expect(() => decoded(schema, Buffer.from(many, 'latin1'))).toThrow(
      expect.objectContaining({ damage: 'too-many-fields' }),
    );
  });

  it('is refused when it keeps repeating a field that is not a list', () => {
    const headers = Buffer.from('0a00'.repeat(MOST_OTHER_FIELDS + 1), 'hex');
    expect(() => decoded(MemberListResponseSchema, headers)).toThrow(
      expect.objectContaining({ damage: 'too-many-fields' }),
    );
  });

  it.each([
    ['a number with a length', '22024200'],
    ['a number of eight bytes', '210142004200420000'],
    ['a text that is a number', '1000'],
    ['a tag that the decoder would cut to 32 bits', 'a2808080100142'],
  ])('cannot hide fields from the count in %s', (_, hex) => {
    expect(() => decoded(StatusResponseSchema, Buffer.from(hex, 'hex'))).toThrow(
      expect.objectContaining({ damage: 'field-type' }),
    );
  });

  it('with too much text is refused before it is decoded', () => {
    const member = { name: 'x'.repeat(2 ** 20) };
    const members = Array<typeof member>(MOST_TEXT_MIB).fill(member);
    const bytes = (of: typeof members) =>
      toBinary(MemberListResponseSchema, create(MemberListResponseSchema, { members: of }));
    expect(decoded(MemberListResponseSchema, bytes(members)).members).toHaveLength(MOST_TEXT_MIB);
    expect(() => decoded(MemberListResponseSchema, bytes([...members, member]))).toThrow(
      expect.objectContaining({ damage: 'too-much-text' }),
    );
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
