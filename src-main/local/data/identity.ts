import { join } from 'node:path';
import * as v from 'valibot';
import { readBolt } from '../../etcd/backend/bolt';
import { databaseOf } from './stored-versions';
import { idIn } from './wal';

const urls = v.nullish(v.array(v.string()), []);
const storedMember = v.object({ peerURLs: urls, clientURLs: urls });

/**
 * The peer URLs of the member whose data is in that folder, as it knows them itself. Empty when the data does not
 * contain them yet, is missing, or cannot be read. No process may have the folder open.
 */
export function peerUrlsIn(dataFolder: string): readonly string[] {
  return urlsIn(dataFolder).peerURLs;
}

/** The peer and client URLs of that member; see `peerUrlsIn`. */
export function urlsIn(dataFolder: string): v.InferOutput<typeof storedMember> {
  try {
    const id = idIn(logOf(dataFolder), 'member');
    const member = id === null ? null : readBolt(databaseOf(dataFolder), 'members', id);
    return v.parse(storedMember, JSON.parse(member?.toString() ?? '{}'));
  } catch {
    // etcd says what is wrong with damaged data when it starts.
    return { peerURLs: [], clientURLs: [] };
  }
}

/** The ID of the cluster whose data is in that folder, in hex; null when the data is missing or cannot be read. */
export function clusterIdIn(dataFolder: string): string | null {
  return readId(dataFolder, 'cluster');
}

/** The same for its member. */
export function memberIdIn(dataFolder: string): string | null {
  return readId(dataFolder, 'member');
}

/** Whether the data in that folder lists the member with this ID; false when it cannot be read. No process may have the folder open. */
export function listsMember(dataFolder: string, id: string): boolean {
  try {
    return readBolt(databaseOf(dataFolder), 'members', id) !== null;
  } catch {
    return false;
  }
}

function readId(dataFolder: string, of: 'cluster' | 'member'): string | null {
  try {
    return idIn(logOf(dataFolder), of);
  } catch {
    return null;
  }
}

/** The folder of the write-ahead log in a data folder. */
export function logOf(dataFolder: string): string {
  return join(dataFolder, 'member', 'wal');
}
