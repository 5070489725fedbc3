import type { Pattern } from '@shared/contract/playground';

/** What each playground teaches, in order. A lesson's `action` is done to the holder, after `checksTokens` is set. */
export const lessons = {
  discovery: [
    { id: 'register', action: 'stop' },
    { id: 'deadInstance', action: 'kill' },
    { id: 'lonelyInstance', action: 'cut-off' },
    { id: 'failover' },
  ],
  config: [{ id: 'change' }, { id: 'staleApp', action: 'cut-off' }, { id: 'canary' }, { id: 'failover' }],
  election: [
    { id: 'campaign', action: 'resign' },
    { id: 'deadLeader', action: 'kill' },
    { id: 'twoLeaders', action: 'cut-off' },
    { id: 'failover' },
  ],
  lock: [
    { id: 'turns' },
    { id: 'deadHolder', action: 'kill' },
    { id: 'fenced', action: 'pause', checksTokens: true },
    { id: 'unfenced', action: 'pause', checksTokens: false },
    { id: 'failover' },
  ],
} as const satisfies Record<Pattern, unknown>;

export type Lesson = (typeof lessons)[Pattern][number];
