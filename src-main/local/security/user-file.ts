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

/**
 * `user.json`: who Quorate is in a cluster. It is not in the record, which users read and pass on. It is not sealed, because
 * every host must be able to take the cluster over; like the nodes' data beside it, only its owner can read it.
 */
const format = FileFormat.first<User>(v.object({ name: v.string(), password: v.string() }));

const fileIn = (clusterFolder: string) => join(clusterFolder, 'user.json');

/** Null when there is none that can be used. */
export function readUser(clusterFolder: string): User | null {
  const read = reading(clusterFolder);
  return read?.kind === 'read' ? read.content : null;
}

/** Throws FILE_NEWER, CLUSTER_FOLDER_GONE, and as `fileFailure`. */
export function writeUser(clusterFolder: string, { name, password }: User): void {
  const [path, read] = [fileIn(clusterFolder), reading(clusterFolder)];
  if (read?.kind === 'newer')
    throw new Failure('FILE_NEWER', { path, version: read.version, known: read.known });
  refuseGoneCluster(clusterFolder);
  try {
    writeAtomically(path, format.text({ name, password }));
  } catch (error) {
    throw fileFailure(error, path, 'write');
  }
}

function reading(clusterFolder: string): Reading<User> | null {
  try {
    return format.parse(readRegularSync(fileIn(clusterFolder)));
  } catch {
    return null;
  }
}
