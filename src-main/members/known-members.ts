import { isDeepStrictEqual } from 'node:util';
import type { MembersState } from '@shared/contract/members';
import { listedName } from '@shared/health/members';
import { errorText, Failure } from '../base/failure';
import type { Log } from '../base/log';
import type { EtcdChannel } from '../etcd/client/channel';
import { isProxy, memberList, type NamedMember } from '../etcd/calls/cluster';
import { hexId } from '../etcd/ids';
import { MAX_MEMBERS } from '../etcd/limits';
import type { Clock } from './polling';

/** The list is asked for again after this time at the earliest. Milliseconds. */
const AGAIN_MS = 2000;

/** The cluster's own member list. It is needed because a status does not reveal added or removed members. */
export class KnownMembers {
  readonly #names = new Map<string, string>();
  #list: MembersState['list'] = null;
  #unlisted: ReadonlySet<string> = new Set();
  #isProxied = false;
  #notBefore = -Infinity;
  #failing = false;
  #learning: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly clock: Clock,
    private readonly changed: () => void,
    private readonly log: Log,
    private readonly nodeOf: (member: NamedMember) => string | null = () => null,
  ) {}

  /** By member ID; also of members that were removed. */
  get names(): ReadonlyMap<string, string> {
    return this.#names;
  }

  /** The same object until it changes; null until a member has sent it. */
  get list(): MembersState['list'] {
    return this.#list;
  }

  /** The IDs that had answered, and that the latest list lacks. */
  get unlisted(): ReadonlySet<string> {
    return this.#unlisted;
  }

  /** Whether a proxy gave the latest list. */
  get isProxied(): boolean {
    return this.#isProxied;
  }

  forgetList(): void {
    this.#list = null;
    this.expire();
  }

  /** Lets the next `learn` ask. */
  expire(): void {
    this.#notBefore = -Infinity;
  }

  /** Resolves when the latest call for the list has ended. */
  async learnt(): Promise<void> {
    await this.#learning;
  }

  /**
   * Asks the member behind `channel` for the list, unless it was asked for just now. Never fails. `answered` are the IDs of
   * members that have answered before: a list says nothing about one that joins later. Returns the list; null when it got none.
   */
  async learn(
    channel: EtcdChannel,
    answered: readonly string[] = [],
  ): Promise<readonly NamedMember[] | null> {
    if (this.clock() < this.#notBefore) return null;
    this.#notBefore = this.clock() + AGAIN_MS;
    const asked = this.#ask(channel, answered);
    this.#learning = asked;
    return asked;
  }

  async #ask(channel: EtcdChannel, answered: readonly string[]): Promise<readonly NamedMember[] | null> {
    try {
      const listed = await memberList(channel);
      const members = listed.filter((member) => !isProxy(member));
      this.#isProxied = members.length < listed.length;
      const ids = new Set(members.map(({ ID }) => hexId(ID)));
      this.#unlisted = new Set(this.#isProxied ? [] : answered.filter((id) => !ids.has(id)));
      if (this.#names.size > MAX_MEMBERS) this.#names.clear();
      // A member that never started has no name.
      for (const member of members)
        if (member.name !== '') this.#names.set(hexId(member.ID), this.#nameAmong(members, member));
      this.#keep(members);
      this.#failing = false;
      this.changed();
      return members;
    } catch (error) {
      if (this.#failing || (error instanceof Failure && error.code === 'CANCELLED')) return null;
      this.#failing = true;
      this.log.warn('the member list could not be read', {
        endpoint: channel.endpoint,
        reason: errorText(error),
      });
      return null;
    }
  }

  /** A local node keeps its name, even if another member has it, too. */
  #nameAmong(members: readonly NamedMember[], member: NamedMember): string {
    const { name, ID } = member;
    return this.nodeOf(member) === null ? listedName({ name, memberId: hexId(ID) }, members) : name;
  }

  #keep(members: readonly NamedMember[]): void {
    if (members.every(({ isLearner }) => isLearner)) return;
    const list = members.map((member) => ({
      memberId: hexId(member.ID),
      name: member.name,
      isLearner: member.isLearner,
      peerUrls: [...member.peerUrls],
      clientUrls: [...member.clientUrls],
      node: this.nodeOf(member),
    }));
    if (!isDeepStrictEqual(list, this.#list)) this.#list = list;
  }
}
