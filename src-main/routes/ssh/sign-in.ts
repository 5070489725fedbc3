import type { AnyAuthMethod } from 'ssh2';
import { Failure } from '../../base/failure';
import type { ResolvedHost } from './config';
import type { Offer } from './keys';

/** What proves to a host who the user is. */
export type Proof = { readonly password: string } | Offer;

/** One sign-in to a host: what to try next, and what it means when nothing is left. A password is sent once. */
export class SignIn {
  readonly #host: ResolvedHost;
  readonly #proof: Proof;
  #tries = 0;
  /** The methods that the host asks for, when we have none of them. */
  #wanted: readonly string[] | null = null;

  constructor(host: ResolvedHost, proof: Proof) {
    this.#host = host;
    this.#proof = proof;
  }

  /** Whether a key or the password has been sent. */
  get hasTried(): boolean {
    return this.#tries > 0;
  }

  /** `methods` is null at first. `isPartial` says that the host accepted the last try, and wants more. */
  next(methods: readonly string[] | null, isPartial: boolean): AnyAuthMethod | null {
    const [proof, username] = [this.#proof, this.#host.user];
    if (methods === null) return { type: 'none', username };
    const usable = 'password' in proof ? ['password', 'keyboard-interactive'] : ['publickey'];
    const method = usable.find((each) => methods.includes(each));
    if (method === undefined || (isPartial && 'password' in proof)) {
      this.#wanted = methods;
      return null;
    }
    if (!('password' in proof)) return this.#nextKey(proof);
    if (this.#tries++ > 0) return null;
    return method === 'password'
      ? { type: 'password', username, ...proof }
      : this.#interactive(proof.password);
  }

  /** Why the host has not let the user in. */
  refusal(): Failure {
    const hop = this.#host.name;
    if (this.#wanted) return new Failure('SSH_OTHER_SIGN_IN', { hop, methods: [...this.#wanted] });
    if ('password' in this.#proof) return new Failure('ROUTE_PASSWORD_REFUSED', { hop });
    const { problem } = this.#proof;
    return problem?.code === 'SSH_KEY_LOCKED' ? problem : new Failure('SSH_KEY_REFUSED', { hop });
  }

  #nextKey({ methods }: Offer): AnyAuthMethod | null {
    // After an agent's key, the library does not pass on that the host wants a second factor. An empty try finds out.
    const last: AnyAuthMethod[] =
      methods.at(-1)?.type === 'agent' ? [{ type: 'none', username: this.#host.user }] : [];
    return [...methods, ...last][this.#tries++] ?? null;
  }

  /** Hosts that check passwords with PAM often ask this way. Any further question is for a second factor. */
  #interactive(password: string): AnyAuthMethod {
    let isAnswered = false;
    return {
      type: 'keyboard-interactive',
      username: this.#host.user,
      prompt: (_name, _instructions, _language, prompts, answer) => {
        const isForPassword = !isAnswered && prompts.length === 1 && prompts[0]?.echo !== true;
        if (!isForPassword) this.#wanted = ['keyboard-interactive'];
        isAnswered = true;
        answer(isForPassword ? [password] : prompts.map(() => ''));
      },
    };
  }
}
