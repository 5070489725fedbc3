/** The source of each helper that the `Launcher` starts. Each is built into one file, so that it does not load the engine. */
export const HELPER_ENTRIES = {
  'isolated-worker': 'src-main/base/programs/isolated-worker-process.ts',
  lookup: 'src-main/etcd/client/dials/lookup-process.ts',
  playground: 'src-main/patterns/client/process.ts',
  relay: 'src-main/local/relay/main.ts',
  schema: 'src-main/patterns/config/process.ts',
  search: 'src-main/keys/search/thread.ts',
  snapshot: 'src-main/snapshots/reader/process.ts',
  values: 'src-main/values/thread.ts',
  workload: 'src-main/workload/thread.ts',
} as const;

export type HelperName = keyof typeof HELPER_ENTRIES;
