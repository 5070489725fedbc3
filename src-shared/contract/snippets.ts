import * as v from 'valibot';
import { connectForms, exportForms } from '../snippet-forms';
import { connectionRef } from './base/connection-ref';
import { procedure } from './base/procedures';

const optionalText = v.nullable(v.string());

/** What the user's own program needs to connect. Paths are on the engine's machine, or relative where a note says how to make the file. */
const programSettings = v.object({
  /** All with TLS, or all without. */
  endpoints: v.array(v.string()),
  ca: optionalText,
  certificate: optionalText,
  key: optionalText,
  serverName: optionalText,
  skipVerify: v.boolean(),
  user: optionalText,
  /** In the escaped notation of keys. */
  namespace: optionalText,
});
export type ProgramSettings = v.InferOutput<typeof programSettings>;

/** What the user must know or do first. A `command` is for a POSIX shell. */
const snippetNote = v.variant('kind', [
  /** The endpoints are the ends of the tunnel that the command opens. */
  v.object({ kind: v.literal('tunnel'), command: v.string() }),
  v.object({ kind: v.literal('proxy'), address: v.string() }),
  /** Quorate reads these files on the SSH host. The program needs copies, as ca.crt, client.crt and client.key. */
  v.object({ kind: v.literal('preset'), files: v.array(v.string()) }),
  /** The client key is encrypted, or not in the only format that Java reads. The command writes a copy that works. */
  v.object({ kind: v.picklist(['encryptedKey', 'javaKey']), command: v.string() }),
  v.object({
    kind: v.picklist([
      /** Some of the files are Quorate's copies, which go with the connection. */
      'copies',
      /** The library cannot skip the check of the server's certificate, so it needs the CA. */
      'alwaysVerifies',
      /** The program reads the password from the environment. */
      'password',
      /** etcdctl does not read the variables for the namespace and the server name. */
      'notForEtcdctl',
      /** The library cannot dial a Unix socket. There is no program then, as with the next two. */
      'socket',
      /** The library signs in without the server name. */
      'nameWithUser',
      /** The namespace is not text. */
      'binaryNamespace',
      /** An export has the cluster's ports. */
      'samePorts',
      /** An export has no keys, users or roles. */
      'noKeys',
      /** An export has the extra flags, but not the files that they name. */
      'extraFlags',
    ]),
  }),
]);
export type SnippetNote = v.InferOutput<typeof snippetNote>;

const snippet = v.object({
  files: v.array(v.object({ name: v.string(), text: v.string() })),
  /** The command that installs what the files need and runs them, in their folder; null without files. */
  run: optionalText,
  notes: v.array(snippetNote),
});
export type Snippet = v.InferOutput<typeof snippet>;

/** Files that take a cluster into the user's own project. Neither procedure asks the cluster or opens a route. */
export const snippets = {
  /**
   * A `.env` file or a program for a connection. Only a local cluster's `.env` can hold the password: set `withPassword` only
   * when the user asks for it.
   */
  connect: procedure
    .input(v.object({ connection: connectionRef, form: v.picklist(connectForms), withPassword: v.boolean() }))
    .output(v.object({ ...snippet.entries, settings: programSettings })),
  /** Files that run a cluster like this local one without Quorate. They hold no password and no private key. */
  export: procedure.input(v.object({ cluster: v.string(), form: v.picklist(exportForms) })).output(snippet),
};
