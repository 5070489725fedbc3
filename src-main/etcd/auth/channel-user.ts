import { create } from '@bufbuild/protobuf';
import { soon } from '../../base/live';
import { wantsNewToken } from '../failures';
import { Auth, type AuthenticateRequest, type AuthenticateResponse } from '../gen/auth_pb';
import { type Deadline, inTime, type PatientChannel } from '../patience';
import { failUnsent } from '../verdict';
import type { Authenticate, Tokens } from './token';

/** What a sign-in takes over from the call that needs it. */
interface SignInOptions extends Deadline {
  readonly needsLeader?: boolean;
}

type Send = (request: AuthenticateRequest, options: SignInOptions) => Promise<AuthenticateResponse>;

/** A member hashes a password within this time. Milliseconds. */
const SIGN_IN_MS = 1000;

/** The user of one channel's calls: gets their token, and signs in at that channel's member when there is none. */
export class ChannelUser {
  readonly #channel: PatientChannel;
  readonly #tokens: Tokens;
  readonly #send: Send;
  #signingIn: Promise<unknown> | null = null;

  constructor(channel: PatientChannel, tokens: Tokens, send: Send) {
    this.#channel = channel;
    this.#tokens = tokens;
    this.#send = send;
  }

  /** Null without a user. */
  get name(): string | null {
    return this.#tokens.user;
  }

  /** The token for a call. Fails as `Tokens.get` does; the call then counts as never sent. */
  token(options: SignInOptions): Promise<string | null> {
    if (this.#signingIn) return this.#signingIn.then(() => this.token(options));
    return this.#tokens.at(this.#channel.endpoint).get(this.#authenticate(options)).catch(failUnsent);
  }

  /** Forgets `token` if gRPC's `error` refuses it. True when a new token may help. */
  renewAfter(error: unknown, token: string | null): boolean {
    return wantsNewToken(error) && this.#tokens.at(this.#channel.endpoint).renew(token);
  }

  /**
   * Gets a token from this very member, in case the shared one keeps it from answering (see `UserTokens`). Costs one sign-in, at
   * most every 10 s. Never fails: without a quorum nobody can sign in, and the old token stays.
   */
  async signInHere(): Promise<void> {
    const { endpoint, patience } = this.#channel;
    const options = { needsLeader: true, deadlineMs: patience.measuringMs };
    await this.#tokens.separate(endpoint, this.#authenticate(options)).catch(() => undefined);
  }

  /** Call this when the member has a leader. After a lost connection it runs `signInHere`, and calls wait a moment for that. */
  signInAfterLoss(): void {
    const { endpoint, patience } = this.#channel;
    if (!this.#tokens.isDoubted(endpoint)) return;
    this.#signingIn ??= soon(this.signInHere(), patience.answerMs(SIGN_IN_MS)).then(
      () => (this.#signingIn = null),
    );
  }

  #authenticate(options: SignInOptions): Authenticate {
    const { input, name } = Auth.method.authenticate;
    const { needsLeader = false, deadlineMs } = options;
    const detached = (ownMs: number) => ({
      needsLeader,
      deadlineMs: Math.max(ownMs, deadlineMs),
      stretches: true,
    });
    return (request) => {
      const since = performance.now();
      return this.#tokens.signInsAt(this.#channel.endpoint).try({
        needsLeader,
        send: (ownMs) => this.#send(create(input, request), ownMs === null ? options : detached(ownMs)),
        wait: (other) => inTime(this.#channel, other, name, { ...options, since }),
      });
    };
  }
}
