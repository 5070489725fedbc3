/** The name of a connection's backup file, with the time in UTC: `prod-eu-2027-01-31T22-05-09Z.db`. */
export function backupName(connection: string, at: Date): string {
  const words = connection.slice(0, 48).match(/[\p{L}\p{N}]+/gu) ?? ['etcd'];
  return `${words.join('-')}-${at.toISOString().slice(0, 19).replaceAll(':', '-')}Z.db`;
}
