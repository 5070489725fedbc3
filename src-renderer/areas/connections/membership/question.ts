import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { currentStatuses } from '@shared/health/glance';
import type { MemberChange } from '@shared/health/quorum-effect';
import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import { useConnection } from '../../../connection/current';
import { useMembers } from '../../../members/members';
import type { RemoteMember } from '../../../members/remote-members';

export interface MemberQuestion {
  readonly about: MemberChange | 'flags';
  /** As it was when the dialog opened. */
  readonly member: RemoteMember;
}

type Question = MemberQuestion | { readonly about: 'add' } | { readonly about: 'endpoints' };

/** The cluster that was shown when a dialog opened. Its change goes to no other. */
export interface Target {
  readonly connection: ConnectionRef;
  readonly clusterId: string | undefined;
}

/** The open dialog about the members of a remote cluster. */
export const useMembershipQuestion = defineStore('connections.membership', () => {
  const [connection, members] = [useConnection(), useMembers()];
  const asking = shallowRef<(Question & { readonly target: Target }) | null>(null);

  function ask(question: Question): void {
    const { remote } = connection;
    if (!remote || !members.state) return;
    const clusterId = currentStatuses(members.state)[0]?.clusterId;
    asking.value = { ...question, target: { connection: { kind: 'remote', id: remote.id }, clusterId } };
  }

  return { asking, ask };
});
