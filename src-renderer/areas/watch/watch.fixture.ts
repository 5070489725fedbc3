import { defaultOptions, type WatchInfo } from '@shared/contract/watch';

/** A live watch of the prefix `/ID/`. */
export function watchOf(id: string, more: Partial<WatchInfo> = {}): WatchInfo {
  return {
    id,
    range: { kind: 'prefix', key: new TextEncoder().encode(`/${id}/`) },
    from: '5',
    startedAt: '2026-11-23T10:00:00.000Z',
    phase: { kind: 'live', endpoint: 'http://127.0.0.1:2379' },
    revision: '9',
    options: defaultOptions,
    received: 3,
    deletions: 0,
    rate: 0,
    gap: null,
    files: [],
    paused: false,
    waiting: 0,
    dropped: 0,
    droppedAtClear: 0,
    ...more,
  };
}
