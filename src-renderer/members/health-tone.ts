import type { Glance } from '@shared/contract/members';

/**
 * The colour of "2/3 up", as a class. Green: every member is asked, answers and follows a leader. Red: an alarm is raised, or half
 * of them or fewer answer, unless a leader shows that enough of those that are not asked are up.
 */
export function toneOf({
  up,
  total,
  unasked,
  isWhole,
  leader,
  isLeaderHidden,
  alarms,
  isDivided,
}: Glance): string {
  if (alarms.length > 0 || isDivided) return 'text-danger';
  if (isWhole) return 'text-ok';
  const isLed = leader !== null || isLeaderHidden;
  return up > total / 2 || (unasked > 0 && isLed) ? 'text-warn' : 'text-danger';
}
