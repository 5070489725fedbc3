import { quoteWord } from '../../base/etcdctl/quote';
import type { NamedMember } from '../../etcd/calls/cluster';
import { hexId } from '../../etcd/ids';

type Peer = Pick<NamedMember, 'ID' | 'name' | 'peerUrls'>;

/**
 * The flags with which etcd joins a cluster as `own`, quoted for a shell. etcd compares only the peer URLs with the cluster's, and
 * takes equal names for one member. So a member without a usable name of its own goes by its ID.
 */
export function startFlags(own: Peer, members: readonly Peer[]): string[] {
  const all = [...members.filter(({ ID }) => ID !== own.ID), own];
  const nameOf = (member: Peer) => {
    const isShared = all.some((other) => other !== member && other.name === member.name);
    return member === own || (!isShared && /^[^\s=,&;+%]+$/.test(member.name))
      ? member.name
      : hexId(member.ID);
  };
  const cluster = all.flatMap((member) => member.peerUrls.map((url) => `${nameOf(member)}=${url}`));
  return [
    `--name=${own.name}`,
    `--initial-cluster=${cluster.join()}`,
    `--initial-advertise-peer-urls=${own.peerUrls.join()}`,
    '--initial-cluster-state=existing',
  ].flatMap((flag) => quoteWord(flag) ?? []);
}
