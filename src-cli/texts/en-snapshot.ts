export const snapshot = {
  description: 'save a verified snapshot of a cluster to a file',
  action: 'what to do',
  file: 'the file to write; only you can read it',
  force: 'replace the file if it exists',
  examples: `Examples:
  quorate snapshot save backup.db
  quorate snapshot save -c production "prod-$(date +%F).db"

The file gets its name only after its SHA-256 is verified.`,
  exists: (path: string) => `“${path}” already exists.`,
  existsNext: 'Choose another name, or give --force to replace it.',
  noPipe: 'A snapshot is verified before it is handed out, so it needs a file.',
  noPipeNext: 'Name a file, as in “quorate snapshot save backup.db”.',
  noFolder: (path: string) => `There is no folder “${path}”.`,
  noFolderNext: 'Create it, or choose another place.',
  namespace: (prefix: string) => `The snapshot holds all keys of the cluster, not only those in ${prefix}.`,
  unconfirmed: 'No quorum confirmed this snapshot, so it may lack the latest writes.',
  saved: (name: string, path: string, size: string) =>
    `Saved a snapshot of ${name} to ${path} (${size}). Its SHA-256 is verified.`,
  cancelled: 'The backup was cancelled. No file was written.',
};
