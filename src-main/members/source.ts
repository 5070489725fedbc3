import type { MembersState } from '@shared/contract/members';
import type { Disposable } from '../base/lifecycle';
import type { Live } from '../base/live';
import type { Credentials } from '../etcd/client/credentials';

/** A source of the status of a cluster's members. */
export interface MembersSource {
  readonly state: Live<MembersState>;
  /** Asks each of them now. */
  refresh(): Promise<void>;
}

/** Asks the members only when told to, and keeps its connections to them in between. */
export interface MemberSampler extends Disposable {
  /** What the latest `ask` has found so far. */
  readonly state: MembersState;
  ask(): Promise<void>;
}

/** The members of a remote cluster. */
export interface RemoteMembersSource extends MembersSource {
  /** They reach any address through the connection's route. */
  readonly credentials: Credentials;
  /** Asks each member and reads the member list now, even while nobody listens. */
  current(): Promise<MembersState>;
  sampler(): MemberSampler;
}
