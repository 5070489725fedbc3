import { type MembersReport, votersOf } from '@shared/contract/members';
import { quorumOf } from '@shared/etcd/quorum';
import { type MemberChange, quorumAfter, type QuorumEffect } from '@shared/health/quorum-effect';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { quorumWords } from '../../../members/quorum-words';
import type { RemoteMember } from '../../../members/remote-members';

/** What a dialog says about the consequences of a change. */
export interface ChangeWords {
  readonly facts: readonly string[];
  readonly warnings: readonly string[];
  /** Whether the engine would refuse the change. */
  readonly isRefused: boolean;
}

export function sameQuorumText(voters: number): string {
  return t('membership.quorum.same', { quorum: quorumOf(voters), size: voters });
}

/** `endpoints` are those of the connection. */
export function changeWords(
  change: MemberChange,
  member: RemoteMember,
  report: MembersReport,
  endpoints: readonly string[],
): ChangeWords {
  const same = sameQuorumText(votersOf(report)?.length ?? 0);
  const after = quorumAfter(change, member.id, report.health, report.list ?? []);
  const isRisky = member.isVoter || change === 'promote';
  const risk = isRisky && after.kind !== 'held' ? [riskText(after.kind, after)] : [];
  switch (change) {
    case 'moveLeader':
      return {
        facts: [same],
        warnings: member.role === 'unknown' ? [t('membership.lead.unasked')] : [],
        isRefused: false,
      };
    case 'update': {
      // A single member needs no peer URL for its quorum.
      const warnings =
        after.voters > 1 ? risk.map((text) => inTurn([t('membership.update.meanwhile'), text])) : [];
      return { facts: [same], warnings, isRefused: false };
    }
    case 'promote':
      return { facts: [afterText(after)], warnings: risk, isRefused: false };
    case 'remove': {
      if (after.voters === 0)
        return { facts: [], warnings: [t('membership.remove.onlyVoter')], isRefused: true };
      if (member.isVoter && after.kind === 'lost')
        return { facts: [], warnings: [...risk, t('membership.remove.repairFirst')], isRefused: true };
      const isOnlyWay = endpoints.every((endpoint) => member.endpoints.includes(endpoint));
      return {
        facts: [
          member.isVoter ? afterText(after) : same,
          ...(report.health.leader?.memberId === member.id ? [t('membership.remove.leads')] : []),
          ...(member.endpoints.length > 0 && !isOnlyWay ? [t('membership.remove.endpoint')] : []),
        ],
        warnings: [...risk, ...(isOnlyWay ? [t('membership.remove.onlyEndpoint')] : [])],
        isRefused: false,
      };
    }
  }
}

function afterText({ voters, up }: QuorumEffect): string {
  return t('membership.quorum.after', { quorum: quorumWords(voters, up < voters).quorum });
}

function riskText(kind: 'unsure' | 'lost', { needed, up, unknown }: QuorumEffect): string {
  return t(`membership.quorum.${kind}`, { needed, up: kind === 'lost' ? up + unknown : up });
}
