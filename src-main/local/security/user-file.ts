import { join } from 'node:path';
import * as v from 'valibot';
import { Failure } from '../../base/failure';
import { writeAtomically } from '../../base/files/atomic-file';
import { fileFailure } from '../../base/files/file-failure';
import { FileFormat, type Reading } from '../../base/files/file-format';
import { readRegularSync } from '../../base/files/regular-file';
import { refuseGoneCluster } from '../data/folders';

/** An etcd user with its password. */
export interface User {
  readonly name: string;
  readonly password: string;
}

export interface SavedUsers {
  /** Who Quorate signs in as. */
  readonly user: User | null;
  /** The password that Quorate made for root. Nobody else may know it, and a snapshot can bring it back, so it is never dropped. */
  readonly madeForRoot: string | null;
}

/**
 * `user.json`: who Quorate is in a cluster. It is not in the record, which users read and pass on. It is not sealed, because
 * every host must be able to take the cluster over; like the nodes' data beside it, only its owner can read it.
 */
const format = FileFormat.first<SavedUsers>(
  v.object({
    user: v.nullable(v.object({ name: v.string(), password: v.string() })),
    madeForRoot: v.nullable(v.string()),
  }),
);

const fileIn = (clusterFolder: string) => join(clusterFolder, 'user.json');

/** Nobody when there is no file that can be used. */
export function readUsers(clusterFolder: string): SavedUsers {
  const read = reading(clusterFolder);
  return read?.kind === 'read' ? read.content : { user: null, madeForRoot: null };
}

/** Throws FILE_NEWER, CLUSTER_FOLDER_GONE, and as `fileFailure`. */
export function changeUsers(clusterFolder: string, change: Partial<SavedUsers>): void {
  const [path, read] = [fileIn(clusterFolder), reading(clusterFolder)];
  if (read?.kind === 'newer')
    throw new Failure('FILE_NEWER', { path, version: read.version, known: read.known });
  refuseGoneCluster(clusterFolder);
  try {
    writeAtomically(path, format.text({ ...readUsers(clusterFolder), ...change }));
  } catch (error) {
    throw fileFailure(error, path, 'write');
  }
}

function reading(clusterFolder: string): Reading<SavedUsers> | null {
  try {
    return format.parse(readRegularSync(fileIn(clusterFolder)));
  } catch {
    return null;
  }
}
