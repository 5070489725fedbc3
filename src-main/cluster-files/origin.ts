import { join } from 'node:path';
import * as v from 'valibot';
import { writeAtomically } from '../base/files/atomic-file';
import { fileFailure } from '../base/files/file-failure';
import { FileFormat } from '../base/files/file-format';
import { readRegularSync } from '../base/files/regular-file';

/** The file that a cluster was built from. `digest` is null until the build is complete. */
const origin = v.object({ path: v.string(), digest: v.nullable(v.string()) });
type Origin = v.InferOutput<typeof origin>;

const FORMAT = FileFormat.first(origin);
const FILE = 'origin.json';

/** By a cluster's folder. A cluster whose origin cannot be read counts as made by hand, so no reset deletes it. */
export function readOrigin(folder: string): Origin | null {
  try {
    const read = FORMAT.parse(readRegularSync(join(folder, FILE)));
    return read.kind === 'read' ? read.content : null;
  } catch {
    return null;
  }
}

/** Throws as `fileFailure`. */
export function writeOrigin(folder: string, content: Origin): void {
  const path = join(folder, FILE);
  try {
    writeAtomically(path, FORMAT.text(content));
  } catch (error) {
    throw fileFailure(error, path, 'write');
  }
}
