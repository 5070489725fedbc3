import { type Alarm, alarmIn, type MembersState, NO_MEMBER, raisedAlarms } from '@shared/contract/members';
import { currentStatuses } from '@shared/health/glance';
import { formatList } from '../i18n/list';
import { t } from '../i18n/text';
import { compareTexts, shortened } from '../words/format';

/** An alarm, and the name of the member that raised it, or its ID where that is not known. */
export interface NamedAlarm {
  readonly alarm: Alarm;
  readonly name: string;
}

/** The alarms that answering members report, each once and by name. None while the endpoints lead to different clusters. */
export function alarmsOf(state: MembersState | null): readonly NamedAlarm[] {
  if (!state) return [];
  return raisedAlarms(currentStatuses(state))
    .map((alarm) => ({ alarm, name: nameOf(alarm, state) }))
    .sort((one, other) => compareTexts(one.name, other.name));
}

/** Whether NOSPACE is raised. */
export function lacksSpace(state: MembersState | null): boolean {
  return alarmsOf(state).some(({ alarm }) => alarm.kind === 'nospace');
}

/** The alarms that members report while they hide their status, each kind once. */
export function hiddenAlarmsOf(state: MembersState | null): readonly Alarm['kind'][] {
  return [...new Set(state?.rows.flatMap(({ hidden }) => hidden?.alarm ?? []))];
}

/** etcd's names of these alarms; empty for none. */
export function alarmsText(kinds: readonly Alarm['kind'][]): string {
  return formatList(kinds.map((kind) => kind.toUpperCase()));
}

/** An alarm outlives its member: it stays after a removal, and comes back with a snapshot. */
function nameOf({ memberId, kind }: Alarm, { rows, list, isProxied }: MembersState): string {
  // Its row has the proxy's name, and the ID of whichever member answered last.
  if (isProxied) return memberId;
  const own =
    rows.find(({ status, isUnlisted }) => status?.memberId === memberId && !isUnlisted) ??
    list?.find((member) => member.memberId === memberId);
  if (own) return own.name || memberId;
  return kind === 'nospace' && list ? t('members.alarm.former', { member: memberId }) : memberId;
}

/** Members in a sentence about an alarm. A server chooses their names, so they are cut. */
export function namesOf(members: readonly { readonly name: string }[]): string {
  return shortened(formatList(members.map(({ name }) => shortened(name, 60))), 300);
}

/** An error of a member's status. An alarm has its member's ID in hex, as everywhere else. */
function errorWords(error: string): string {
  const alarm = alarmIn(error);
  return alarm && alarm.memberId !== NO_MEMBER
    ? t('members.alarm.named', { member: alarm.memberId, alarm: alarm.kind.toUpperCase() })
    : error.trim();
}

/** All errors of a member on one line. Only its start: a server may tell a hundred long ones, and others with each answer. */
export function errorsText(errors: readonly string[]): string {
  return shortened(errors.map(errorWords).join(', '), 500);
}
