import { create } from '@bufbuild/protobuf';
import { expect, test } from 'vitest';
import { RangeRequestSchema } from './gen/kv_pb';
import { subjectOf } from './request-subject';

test('a failure names a key, and of a very long one the beginning', () => {
  const subject = (key: string) => subjectOf(create(RangeRequestSchema, { key: Buffer.from(key) })).key;
  expect(subject('a/b')).toBe('a/b');
  expect(subject('k'.repeat(1_000_000))).toBe(`${'k'.repeat(4096)}…`);
});
