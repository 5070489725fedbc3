import type { EventRow } from '@shared/contract/watch';
import { afterEach, expect, it, vi } from 'vitest';
import { closeReview, openedReview } from '../../../changes/review';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { undoTransaction } from './undo';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
afterEach(closeReview);

const bytes = (text: string) => new TextEncoder().encode(text);
const logged = { key: bytes('a'), value: bytes('old'), modRevision: '9' };
const row: EventRow = {
  kind: 'event',
  seq: 3,
  at: '2026-11-23T10:00:00.000Z',
  revision: '9',
  change: 'modified',
  key: { bytes: bytes('a'), size: 1 },
  value: null,
  previous: null,
  lease: null,
};
const undo = () => undoTransaction({ kind: 'local', cluster: 'c' }, 'w', row);

it('a log that has the whole transaction is enough', async () => {
  fakeEngine.watch.undoEdits.mockResolvedValue({ edits: [logged], leftOut: 0, isWhole: true });
  await undo();
  expect(openedReview.value).toMatchObject({ request: { edits: [logged] }, notes: [] });
});

it('keys outside the watch are included, and the review says so', async () => {
  fakeEngine.watch.undoEdits.mockResolvedValue({ edits: [logged], leftOut: 0, isWhole: false });
  const keys = ['a', 'b'].map((key) => ({ key: bytes(key), isDeleted: key === 'b' }));
  fakeEngine.history.transaction.mockResolvedValue({ keys, isPartial: false });
  await undo();
  const value = { revision: '8' };
  expect(openedReview.value).toMatchObject({
    title: 'Undo revision 9 (2 keys)',
    request: {
      edits: [
        { value, modRevision: '9' },
        { value, modRevision: '0' },
      ],
    },
    notes: [expect.stringContaining('1 key that this watch does not show')],
  });
});

it('after a compaction the logged changes are undone, and the review says what is left out', async () => {
  fakeEngine.watch.undoEdits.mockResolvedValue({ edits: [logged], leftOut: 2, isWhole: false });
  const data = { revision: '8', compacted: null };
  fakeEngine.history.transaction.mockRejectedValue({ code: 'REVISION_COMPACTED', data });
  await undo();
  expect(openedReview.value).toMatchObject({
    request: { edits: [logged] },
    notes: [expect.stringContaining('did not log'), expect.stringContaining('2 keys are left out')],
  });
});
