import type { LookupAllOptions } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { json } from 'node:stream/consumers';

// Looks one name up, in a process whose queue of lookups is empty.
void json(process.stdin)
  .then((question) => lookup(...(question as [string, LookupAllOptions])))
  .then((found) => process.stdout.write(JSON.stringify(found)));
