import {
  type Alarm,
  type Glance,
  type MembersReport,
  type MembersState,
  raisedAlarms,
} from '../contract/members';

/** Sums a cluster up for a list. */
export function glanceOf(report: MembersReport, isLocal: boolean): Glance {
  const { up, total, unasked, isWhole, isLeaderHidden, outage, answering, leader } = report.health;
  const sizes = currentStatuses(report).flatMap(({ dbSize }) => dbSize ?? []);
  return {
    ...{ up, total, unasked, isWhole, isLeaderHidden, outage, answering },
    leader: leader?.name ?? null,
    isDivided: report.clusters !== null,
    versions: versionsOf(report, isLocal),
    dbSize: sizes.length > 0 ? Math.max(...sizes) : null,
    alarms: alarmKindsOf(report),
  };
}

/** The versions that the members told last, sorted. A local node that is down gets the cluster's etcd at its next start. */
export function versionsOf({ rows }: MembersState, isLocal: boolean): string[] {
  const told = rows.flatMap(({ status, failure, isUnlisted, hidStatus }) =>
    status && !isUnlisted && !hidStatus && !(isLocal && failure) ? status.version : [],
  );
  return [...new Set(told)].sort();
}

/** The statuses of the members that answer now. None while the endpoints lead to different clusters. */
export function currentStatuses({ rows, clusters }: MembersState) {
  if (clusters) return [];
  return rows.flatMap(({ status, failure, isUnlisted }) => (status && !failure && !isUnlisted ? status : []));
}

function alarmKindsOf(state: MembersState): Alarm['kind'][] {
  const told = raisedAlarms(currentStatuses(state)).map(({ kind }) => kind);
  return [...new Set([...told, ...state.rows.flatMap(({ hidden }) => hidden?.alarm ?? [])])];
}
