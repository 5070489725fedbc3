import { KeyRun } from './key-run';

/** Keys as a listing brings them. */
export function* runsOf(keys: readonly Uint8Array[]): Generator<KeyRun> {
  const { buffer, byteOffset, length } = Buffer.concat(keys);
  const run = new KeyRun(new DataView(buffer, byteOffset, length));
  let at = 0;
  for (const key of keys) {
    run.add(at, (at += key.length));
    if (!run.isFull) continue;
    yield run;
    run.clear();
  }
  if (run.count > 0) yield run;
}
