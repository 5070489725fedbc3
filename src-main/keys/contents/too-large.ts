import { toText } from '@shared/bytes';
import { Failure, isFailure } from '../../base/failure';

/** Enough of a key to find it. */
const NAMED_BYTES = 100;

/** Names the key in a job's REQUEST_TOO_LARGE, since the user cannot know which one it was. Returns other errors unchanged. */
export function namingKey(error: unknown, key: Uint8Array): unknown {
  if (!isFailure(error) || error.value.code !== 'REQUEST_TOO_LARGE') return error;
  const name = toText(key.subarray(0, NAMED_BYTES)) + (key.length > NAMED_BYTES ? '…' : '');
  return new Failure('REQUEST_TOO_LARGE', { ...error.value.data, key: name }, { cause: error });
}
