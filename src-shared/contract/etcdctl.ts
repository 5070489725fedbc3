import * as v from 'valibot';
import { list, procedure } from './base/procedures';
import { failureValue } from './base/failures';
import { connectionRef } from './base/connection-ref';
import { keyValue } from './keys';
import { etcdctlNote } from './terminal';

/** The area of the window where an action was done. */
export const commandAreas = ['members', 'keys', 'watch', 'leases', 'access'] as const;
export const commandArea = v.picklist(commandAreas);
export type CommandArea = v.InferOutput<typeof commandArea>;

/**
 * Why no shell can do what an action did. `nul`: no program argument can hold a NUL. `chosenId`: etcdctl cannot
 * ask for a lease with a given ID. `leadingDash`: `etcdctl watch` takes a key that begins with a dash for an
 * option. `cut`: a value of more than 64 KiB was not kept; the line has its start. `keptNewer`: `etcdctl del` cannot keep
 * the keys that were created after a revision. `firstKeys`: the change is too large for one line, which has only its first keys.
 */
export const commandCaveat = v.picklist(['nul', 'chosenId', 'leadingDash', 'cut', 'keptNewer', 'firstKeys']);
export type CommandCaveat = v.InferOutput<typeof commandCaveat>;

const seq = v.pipe(v.number(), v.integer(), v.minValue(0));

export const commandRow = v.object({
  /** Counts up from 0 for as long as the engine runs. */
  seq,
  /** When it was done; ISO 8601, UTC. */
  at: v.string(),
  connection: connectionRef,
  /** The endpoints that a remote connection had then. */
  endpoints: v.optional(v.array(v.string())),
  area: commandArea,
  /** The start of the line, at most 400 characters. */
  start: v.string(),
  /** Length of the whole line. */
  length: v.number(),
  /** null when a shell can run it; otherwise the line only shows what was done. */
  caveat: v.nullable(commandCaveat),
  /** How it failed; null when it succeeded. */
  failure: v.nullable(failureValue),
});
export type CommandRow = v.InferOutput<typeof commandRow>;

export const commandQuery = v.object({
  /** null for all connections. */
  connection: v.nullable(connectionRef),
  /** null for all areas. */
  area: v.nullable(commandArea),
  /** Case-insensitive substring of the start of the line; '' matches all. */
  search: v.string(),
});
export type CommandQuery = v.InferOutput<typeof commandQuery>;

/** What a key with its value can be copied as. */
export const keyForm = v.picklist(['etcdctl', 'json', 'curl']);
export type KeyForm = v.InferOutput<typeof keyForm>;

/**
 * The actions done in the windows, each as the `etcdctl` command that does the same. The last 2,000 or 8 MiB are
 * kept until the engine ends.
 */
export const etcdctl = {
  ...list(commandQuery, commandRow),
  /** The whole line, for bash, zsh and other POSIX shells. null when the log has dropped it. */
  line: procedure.input(v.object({ seq })).output(v.object({ line: v.nullable(v.string()) })),
  /**
   * What a shell outside Quorate needs so that etcdctl talks to a connection: its variables, without the password, and the
   * path of the etcdctl that fits, if there is one. Does not ask the cluster.
   */
  environment: procedure.input(v.object({ connection: connectionRef })).output(
    v.object({
      variables: v.record(v.string(), v.string()),
      etcdctl: v.nullable(v.string()),
      notes: v.array(etcdctlNote),
    }),
  ),
  /** A key as text to copy, and what the user has to provide before it runs. Does not ask the cluster. */
  keyAs: procedure
    .input(v.object({ form: keyForm, connection: connectionRef, of: keyValue }))
    .output(
      v.object({ text: v.string(), needs: v.nullable(v.picklist(['gateway', 'token', 'certificate'])) }),
    ),
};
