import { create } from '@bufbuild/protobuf';
import { defaultOptions, type WatchInfo } from '@shared/contract/watch';
import { expect, it } from 'vitest';
import { Event_EventType, EventSchema } from '../../etcd/gen/mvcc_pb';
import { EventLog } from './event-log';
import { undoEditsOf } from './undo-edits';

const bytes = (text: string) => new TextEncoder().encode(text);
const ofAll: Pick<WatchInfo, 'range' | 'options' | 'revision' | 'gap'> = {
  range: { kind: 'all' },
  options: defaultOptions,
  revision: '10',
  gap: null,
};

/** Version 0 is a deletion. */
function change(key: string, modRevision: bigint, version: bigint, previous?: string) {
  return create(EventSchema, {
    type: version === 0n ? Event_EventType.DELETE : Event_EventType.PUT,
    kv: { key: bytes(key), modRevision, version, createRevision: version === 1n ? modRevision : 2n },
    ...(previous !== undefined && {
      prevKv: { key: bytes(key), value: bytes(previous), modRevision: 3n, lease: 0xabn },
    }),
  });
}

function logOf(...events: ReturnType<typeof change>[]): EventLog {
  const log = new EventLog();
  log.add(events, 0);
  return log;
}

it('each change of the revision is reversed, and one without its previous value is counted', () => {
  const ofNine = [
    change('new', 9n, 1n),
    change('put', 9n, 2n, 'p'),
    change('del', 9n, 0n, 'd'),
    change('x', 9n, 2n),
  ];
  const log = logOf(change('a', 8n, 1n), ...ofNine, change('z', 10n, 1n));
  expect(undoEditsOf(log, ofAll, 2)).toEqual({
    edits: [
      { key: bytes('new'), value: null, modRevision: '9' },
      { key: bytes('put'), value: bytes('p'), modRevision: '9' },
      { key: bytes('del'), value: bytes('d'), modRevision: '0', lease: 'ab' },
    ],
    leftOut: 1,
    isWhole: true,
  });
});

it('a narrow watch, or a log that begins with the revision, may lack some of it', () => {
  const log = logOf(change('a', 8n, 1n), change('b', 9n, 1n));
  expect(undoEditsOf(log, ofAll, 0)?.isWhole).toBe(false);
  expect(undoEditsOf(log, { ...ofAll, range: { kind: 'prefix', key: bytes('b') } }, 1)?.isWhole).toBe(false);
  expect(undoEditsOf(log, { ...ofAll, options: { ...defaultOptions, types: 'put' } }, 1)?.isWhole).toBe(
    false,
  );
});
