import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { exportFormats, importFormats } from '@shared/contract/key-formats';
import * as v from 'valibot';
import { dataFolderPath } from '../../src-main/base/files/data-folder-path';
import { builtIn } from '../../src-main/drills/built-in';

// A Tab must not start an engine, so the names come from the data folder's files. Every format has them in these places.

const named = v.object({ name: v.string() });
const cluster = v.object({ ...named.entries, nodes: v.array(named) });
const connections = v.object({ connections: v.array(named) });

/** The values of the argument or option with this name; none if any value will do. */
export async function namesOf(name: string, command: string): Promise<readonly string[]> {
  if (name === 'format') return command === 'export' ? exportFormats : importFormats;
  if (name === 'drill') return [...builtIn.keys()];
  if (name === 'name') return (await clusters()).map(nameOf);
  if (name === 'node')
    return [
      ...new Set(['leader', 'follower', ...(await clusters()).flatMap(({ nodes }) => nodes.map(nameOf))]),
    ];
  if (name === 'checkpoint') return checkpoints();
  if (name !== 'connection') return [];
  const saved = await read(connections, join(dataFolderPath(), 'connections.json'));
  return saved?.connections.map(nameOf) ?? [];
}

const nameOf = ({ name }: { readonly name: string }) => name;

/** The names in a folder, without hidden ones. */
async function namesIn(folder: string): Promise<string[]> {
  return (await readdir(folder).catch(() => [])).filter((name) => !name.startsWith('.'));
}

async function clusterFolders(): Promise<string[]> {
  const folder = join(dataFolderPath(), 'clusters');
  return (await namesIn(folder)).map((id) => join(folder, id));
}

async function clusters() {
  const folders = await clusterFolders();
  const records = await Promise.all(folders.map((folder) => read(cluster, join(folder, 'cluster.json'))));
  return records.filter((record) => record !== null);
}

async function checkpoints(): Promise<string[]> {
  const folders = await clusterFolders();
  const files = await Promise.all(folders.map((folder) => namesIn(join(folder, 'checkpoints'))));
  return [...new Set(files.flat().flatMap((file) => /^.+(?=\.db$)/.exec(file) ?? []))];
}

/** null for a file that is missing or damaged. */
function read<T>(schema: v.GenericSchema<T>, path: string): Promise<T | null> {
  return readFile(path, 'utf8')
    .then((text) => v.parse(schema, JSON.parse(text)))
    .catch(() => null);
}
