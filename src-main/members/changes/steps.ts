import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import { addLearner, moveLeader, promoteMember, removeMember, updateMember } from '../../etcd/calls/cluster';
import type { EtcdChannel } from '../../etcd/client/channel';
import { hexId } from '../../etcd/ids';

/** One call that changes the members, and the etcdctl command that does the same. */
export interface Step<T = void> {
  readonly command: EtcdctlCommand;
  send(channel: EtcdChannel): Promise<T>;
}

/** Returns the new member's ID. */
export function addStep(name: string, peerUrls: readonly string[]): Step<bigint> {
  return {
    command: { words: ['member', 'add'], flags: ['--learner', peerFlag(peerUrls)], args: [name] },
    send: (channel) => addLearner(channel, peerUrls),
  };
}

export function promoteStep(id: bigint): Step {
  return {
    command: { words: ['member', 'promote'], args: [hexId(id)] },
    send: (channel) => promoteMember(channel, id),
  };
}

export function removeStep(id: bigint): Step {
  return {
    command: { words: ['member', 'remove'], args: [hexId(id)] },
    send: (channel) => removeMember(channel, id),
  };
}

export function updateStep(id: bigint, peerUrls: readonly string[]): Step {
  return {
    command: { words: ['member', 'update'], flags: [peerFlag(peerUrls)], args: [hexId(id)] },
    send: (channel) => updateMember(channel, id, peerUrls),
  };
}

/** Only the leader takes it. */
export function moveLeaderStep(id: bigint): Step {
  return {
    command: { words: ['move-leader'], args: [hexId(id)] },
    send: (channel) => moveLeader(channel, id),
  };
}

/** Sends a step, and passes its command to `did` once it has worked. */
export async function takeStep<T>(
  step: Step<T>,
  channel: EtcdChannel,
  did: (command: EtcdctlCommand) => void,
): Promise<T> {
  const result = await step.send(channel);
  did(step.command);
  return result;
}

function peerFlag(peerUrls: readonly string[]): string {
  return `--peer-urls=${peerUrls.join()}`;
}
