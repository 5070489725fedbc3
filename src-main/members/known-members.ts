import { isDeepStrictEqual } from 'node:util';
import type { MembersState } from '@shared/contract/members';
import { errorText, Failure } from '../base/failure';
import type { Log } from '../base/log';
import type { EtcdChannel } from '../etcd/links/channel';
import { memberList, type NamedMember } from '../etcd/calls/cluster';
import { hexId } from '../etcd/ids';
import { MOST_MEMBERS } from '../etcd/limits';
import type { Clock } from './pace';

/** The list is asked for again after this time at the earliest. Milliseconds. */
const AGAIN_MS = 2000;

/** What the cluster's own list tells of its members: no status names a member that was added or removed. */
export class KnownMembers {
  readonly #names = new Map<string, string>();
  #voters: string[] | null = null;
  #learners: MembersState['learners'];
  #unlisted: ReadonlySet<string> = new Set();
  #isProxied = false;
  #notBefore = -Infinity;
  #failing = false;

  constructor(
    private readonly clock: Clock,
    private readonly changed: () => void,
    private readonly log: Log,
  ) {}

  /** By member ID; also of members that were removed. */
  get names(): ReadonlyMap<string, string> {
    return this.#names;
  }

  /** The names of those that vote, the same object until they change; null until a member has told them. */
  get voters(): string[] | null {
    return this.#voters;
  }

  /** As `voters`, for the learners; undefined while there are none. */
  get learners(): MembersState['learners'] {
    return this.#learners;
  }

  /** The IDs of the learners that the latest list lacks. */
  get unlisted(): ReadonlySet<string> {
    return this.#unlisted;
  }

  /** Whether a proxy gave the latest list. */
  get isProxied(): boolean {
    return this.#isProxied;
  }

  /**
   * Asks the member behind `channel` for the list, unless it was asked for just now. Never fails. `learners` are the IDs of
   * those that have answered before: a list says nothing about one that joins later. Returns the list; null when it got none.
   */
  async learn(
    channel: EtcdChannel,
    learners: readonly string[] = [],
  ): Promise<readonly NamedMember[] | null> {
    if (this.clock() < this.#notBefore) return null;
    this.#notBefore = this.clock() + AGAIN_MS;
    try {
      const listed = await memberList(channel);
      const members = listed.filter(({ ID }) => !isProxy(ID));
      this.#isProxied = members.length < listed.length;
      const ids = new Set(members.map(({ ID }) => hexId(ID)));
      this.#unlisted = new Set(this.#isProxied ? [] : learners.filter((id) => !ids.has(id)));
      if (this.#names.size > MOST_MEMBERS) this.#names.clear();
      // A member that never started has no name.
      for (const { ID, name } of members) if (name !== '') this.#names.set(hexId(ID), name);
      this.#noteRoles(members);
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

  #noteRoles(members: readonly NamedMember[]): void {
    const voters = members.filter(({ isLearner }) => !isLearner).map(({ name }) => name);
    if (voters.length === 0) return;
    const learners = members.flatMap(({ ID, name, isLearner }) =>
      isLearner ? { memberId: hexId(ID), name } : [],
    );
    if (!isDeepStrictEqual(voters, this.#voters)) this.#voters = voters;
    if (!isDeepStrictEqual(learners, this.#learners))
      this.#learners = learners.length > 0 ? learners : undefined;
  }
}

/** etcd's gRPC proxy lists the proxies in place of the members, without IDs. */
function isProxy(ID: bigint): boolean {
  return ID === 0n;
}
