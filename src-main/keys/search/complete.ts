import { MAX_PATH } from '@shared/contract/keys';
import type { Completions } from '@shared/contract/search';
import type { Live } from '../../base/live';
import type { KeyIndex } from '../index/key-index';
import { type LiveKeys, prefixOrdinals } from '../index/live-keys';

const MAX_COMPLETIONS = 30;

/** The paths that continue `typed` to the end of a segment, as the keys change. Each costs a binary search. */
export function completionsOf(keys: LiveKeys, typed: Uint8Array): Live<Completions> {
  return {
    get value() {
      return complete(keys.index, typed);
    },
    onChange: (listener) => keys.onChange(listener),
  };
}

function complete(index: KeyIndex, typed: Uint8Array): Completions {
  const paths: Completions['paths'] = [];
  const { from, to } = prefixOrdinals(index, typed);
  let at = index.has(typed) ? from + 1 : from;
  for (let tried = 0; at < to && tried < MAX_COMPLETIONS; tried++) {
    const key = index.at(at);
    const folder = folderAfter(key, typed.length);
    const next = folder ? prefixOrdinals(index, folder).to : at + 1;
    const path = folder ?? key;
    if (path.length <= MAX_PATH) paths.push({ path, keys: folder && next - at });
    at = next;
  }
  return { paths, more: at < to };
}

/** A field has no tree to take a delimiter from. Slashes split a key; in a key without any, the other usual ones do. */
function folderAfter(key: Uint8Array, from: number): Uint8Array | null {
  const text = Buffer.from(key.subarray(0, MAX_PATH)).toString('latin1');
  const found = (text.includes('/') ? /\// : /[:|.]+/).exec(text.slice(from));
  return found && key.slice(0, from + found.index + found[0].length);
}
