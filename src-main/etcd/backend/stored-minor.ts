import { compareMinors, minorOf } from '@shared/etcd/versions';
import { readBolt } from './bolt';

/** etcd writes a lower version into new data, for its first seconds. */
const FIRST_MINOR = '3.4';

/** The newest minor version of etcd that a database needs; null when it does not say. Throws as `readBolt`. */
export function storedMinor(file: string): string | null {
  const values = [readBolt(file, 'cluster', 'clusterVersion'), readBolt(file, 'meta', 'storageVersion')];
  const minors = values.flatMap((value) => minorOf(value?.toString() ?? '') ?? []);
  const names = minors.map(({ major, minor }) => `${major}.${minor}`);
  const [newest = null] = names
    .filter((name) => compareMinors(name, FIRST_MINOR) >= 0)
    .sort((a, b) => compareMinors(b, a));
  return newest;
}
