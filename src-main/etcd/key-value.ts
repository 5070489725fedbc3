import { type Fields, MalformedMessage } from './fields';
import type { KeyValue } from './gen/mvcc_pb';
import { MAX_OTHER_FIELDS } from './limits';

const none: Uint8Array = new Uint8Array(0);

/** Decodes the KeyValue in a field, much faster than the generic decoder. Its bytes are views. Throws MalformedMessage. */
export function decodeKeyValue(at: Fields): KeyValue {
  const fields = at.inside();
  let key = none;
  let value = none;
  let createRevision = 0n;
  let modRevision = 0n;
  let version = 0n;
  let lease = 0n;
  for (let count = 0; fields.next(); count++) {
    if (count === MAX_OTHER_FIELDS) throw new MalformedMessage('too-many-fields');
    switch (fields.no) {
      case 1:
        key = fields.view();
        break;
      case 2:
        createRevision = fields.int64;
        break;
      case 3:
        modRevision = fields.int64;
        break;
      case 4:
        version = fields.int64;
        break;
      case 5:
        value = fields.view();
        break;
      case 6:
        lease = fields.int64;
    }
  }
  return { $typeName: 'mvccpb.KeyValue', key, createRevision, modRevision, version, value, lease };
}
