import type { WatchInfo } from '@shared/contract/watch';

/** Why the log of a watch shows no change, without a filter. */
export function whyEmpty({
  received,
  waiting,
  paused,
  phase,
}: Pick<WatchInfo, 'received' | 'waiting' | 'paused' | 'phase'>):
  'nothing' | 'paused' | 'cleared' | 'notLive' {
  if (received > waiting) return 'cleared';
  if (paused) return 'paused';
  return phase.kind === 'live' ? 'nothing' : 'notLive';
}
