import { gzipSync } from 'node:zlib';
import { create } from '@bufbuild/protobuf';
import { keyChanges } from '@shared/contract/watch-rules';
import { expect, it, onTestFinished } from 'vitest';
import { EventSchema } from '../../etcd/gen/mvcc_pb';
import { asStored } from '../log/decoder';
import { EventLog } from '../log/event-log';
import { EventView } from '../log/event-view';
import { holdsSecrets } from './secrets';

const filterOf = (search = '') => ({
  search: Buffer.from(search),
  within: 'key' as const,
  changes: [...keyChanges],
});

function logOf(key: string, value: string, previous: string): EventLog {
  const log = new EventLog();
  const kv = { key: Buffer.from(key), value: Buffer.from(value), version: 2n, modRevision: 2n };
  log.add([create(EventSchema, { kv, prevKv: { value: Buffer.from(previous), modRevision: 1n } })], 0);
  return log;
}

it.each([
  ['a password in a URL', 'k', 'postgres://app:hunter2@db/shop', 'postgres://app:••••••••@db/shop'],
  ['a field', 'k', '{"port":1,"token":"hunter2"}', '{"port":1,"token":"••••••••"}'],
  ['a key that is named like a secret', '/db/password', 'hunter2', '••••••••'],
  ['base64 of gzip', 'k', gzipSync('TOKEN=hunter2').toString('base64'), '••••••••'],
  ['a Secret in protobuf', 'k', 'k8s\0\n\f\n\x02v1\x12\x06Secret\x12\x07hunter2', '••••••••'],
  ['a Secret in CBOR', 'k', 'DkindFSecretDdata\x01AaGhunter2', '••••••••'],
  [
    'a long Secret',
    'k',
    `data:\n  a: ${'hunter2'.repeat(300)}\nkind: Secret`,
    'data:\n  a: ••••••••\nkind: Secret',
  ],
])('a row hides %s, and a file would hold it', async (_, key, value, masked) => {
  const log = logOf(key, value, value);
  const view = new EventView(log, filterOf());
  onTestFinished(() => view.dispose());
  const shown = { bytes: new TextEncoder().encode(masked) };
  expect(view.rows(0, 1)).toMatchObject([{ value: shown, previous: shown }]);
  expect(await holdsSecrets({ log, decoder: asStored }, filterOf())).toBe(true);
});

it('a previous value counts, and a change that the filter leaves out does not', async () => {
  const log = logOf('/app', 'port=1', 'token=hunter2');
  expect(await holdsSecrets({ log, decoder: asStored }, filterOf())).toBe(true);
  expect(await holdsSecrets({ log, decoder: asStored }, filterOf('/other'))).toBe(false);
  expect(await holdsSecrets({ log: logOf('/app', 'port=1', 'port=2'), decoder: asStored }, filterOf())).toBe(
    false,
  );
});
