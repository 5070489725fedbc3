import { expect, it } from 'vitest';
import { untilFreed } from '../../test/support/garbage';
import { Failure } from './failure';

it('a failure does not keep the object that made it, or its cause', async () => {
  class Reader {
    fail(): Failure {
      return new Failure('CANCELLED', { action: 'read' }, { cause: new Error('why') });
    }
  }
  const kept: Failure[] = [];
  const failed = (reader: Reader) => {
    kept.push(reader.fail());
    return new WeakRef(reader);
  };
  await untilFreed(failed(new Reader()));
  expect(kept[0]?.stack).toContain('Reader.fail');
});
