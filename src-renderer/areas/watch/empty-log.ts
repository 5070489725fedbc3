import type { WatchInfo } from '@shared/contract/watch';

/** Why the log of a watch shows no change, without a filter. */
export function whyEmpty({
  received,
  waiting,
  paused,
  phase,
}: Pick<WatchInfo, 'received' | 'waiting' | 'paused' | 'phase'>):
  'nothing' | 'paused' | 'cleared' | 'notLive' {
  if (paused) return 'paused';
  if (phase.kind !== 'live') return 'notLive';
  return received > waiting ? 'cleared' : 'nothing';
}
