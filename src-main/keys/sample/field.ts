import { applications } from './applications';
import { databases } from './databases';
import { kubernetes } from './kubernetes';
import { networks } from './networks';

const bytesOf = (data: string | Uint8Array) => new Uint8Array(Buffer.from(data));

/** Keys as the programs of the field write them, for the tour, tests and screenshots. All of the data is made up. */
export const fieldKeys = [kubernetes, databases, networks, applications]
  .flat()
  .map(([key, value, lease = null]) => ({ key: bytesOf(key), value: bytesOf(value), lease }));
