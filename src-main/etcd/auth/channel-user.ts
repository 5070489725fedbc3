import { create } from '@bufbuild/protobuf';
import { waitAtMost } from '../../base/live';
import { wantsNewToken } from '../failures';
import { Auth, type AuthenticateRequest, type AuthenticateResponse } from '../gen/auth_pb';
import { type Deadline, withDeadline, type TimedChannel } from '../adaptive-timeouts';
import { failUnsent } from '../retry-verdict';
import type { Authenticate, Tokens } from './token';

/** The options that a sign-in inherits from the call that needs it. */
interface SignInOptions extends Deadline {
  readonly needsLeader?: boolean;
}

type Send = (request: AuthenticateRequest, options: SignInOptions) => Promise<AuthenticateResponse>;

/** A member hashes a password within this time. Milliseconds. */
const SIGN_IN_MS = 1000;

/** The user of one channel's calls: gets their token, and signs in at that channel's member when there is none. */
export class ChannelUser {
  readonly #channel: TimedChannel;
  readonly #tokens: Tokens;
  readonly #send: Send;
  #signingIn: Promise<unknown> | null = null;

  constructor(channel: TimedChannel, tokens: Tokens, send: Send) {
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
   * Gets a token from this member, in case the shared token makes it hang (see `UserTokens`). Costs one sign-in, at
   * most every 10 s. Never fails: without a quorum nobody can sign in, and the old token stays.
   */
  async signInHere(): Promise<void> {
    const { endpoint, timeouts } = this.#channel;
    const options = { needsLeader: true, deadlineMs: timeouts.measuringMs };
    await this.#tokens.separate(endpoint, this.#authenticate(options)).catch(() => undefined);
  }

  /** Call this when the member has a leader. After a lost connection it runs `signInHere`, and calls wait a moment for that. */
  signInAfterLoss(): void {
    const { endpoint, timeouts } = this.#channel;
    if (!this.#tokens.isDoubted(endpoint)) return;
    this.#signingIn ??= waitAtMost(this.signInHere(), timeouts.answerMs(SIGN_IN_MS)).then(
      () => (this.#signingIn = null),
    );
  }

  #authenticate(options: SignInOptions): Authenticate {
    const { input, name } = Auth.method.authenticate;
    const { needsLeader = false, deadlineMs } = options;
    const detached = (ownMs: number) => ({
      needsLeader,
      deadlineMs: Math.max(ownMs, deadlineMs),
      extendsDeadline: true,
    });
    return (request) => {
      const since = performance.now();
      return this.#tokens.signInsAt(this.#channel.endpoint).try({
        needsLeader,
        send: (ownMs) => this.#send(create(input, request), ownMs === null ? options : detached(ownMs)),
        wait: (other) => withDeadline(this.#channel, other, name, { ...options, since }),
      });
    };
  }
}
