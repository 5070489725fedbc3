/**
 * A file may come from a repository that its user has not read. These flags would let it open a port, write or read a file, or
 * send something to another machine. The endings also catch such flags of later versions.
 */
const REACHES_OUT =
  /^--?(listen-|discovery|proxy|log-rotation|auth-token=.*key|[^=]*tracing|[^=]*-(urls?|address|endpoints?|file|dir|path|outputs?)(=|$))/s;

/** Whether a cluster file may set this extra flag, beyond the rules for every local cluster. */
export function isForFiles(flag: string): boolean {
  return !REACHES_OUT.test(flag);
}
