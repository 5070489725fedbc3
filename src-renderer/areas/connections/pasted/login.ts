import type { Word } from './shell-words';

/** The variables in a longer login stay unnamed, because each would take a search through it. Characters. */
const MAX_LOGIN_LENGTH = 1000;

/** The name and the password of `name:password`. The password may contain colons. */
function splitLogin(login: Word): { readonly name: Word; readonly password?: Word } {
  const { text, missing } = login;
  const colon = text.indexOf(':');
  // The colon may be part of a command that stands for the name.
  if (colon < 0 || (missing.length > 0 && text.slice(0, colon).includes('$'))) return { name: login };
  return {
    name: { text: text.slice(0, colon), missing: [] },
    password: { text: text.slice(colon + 1), missing },
  };
}

/**
 * The variables of a word that have no value, for showing. In the middle of a login, as in `root:pa$word`, a variable
 * is probably the rest of a password, so it is not named.
 */
export function missingIn({ text, missing }: Word, isLogin: boolean): readonly string[] {
  const loginEnd = isLogin ? text.length : text.lastIndexOf('@');
  if (loginEnd > MAX_LOGIN_LENGTH) return missing.length > 0 ? ['$…'] : [];
  return [...new Set(missing)].map((name) => {
    const at = text.slice(0, loginEnd + name.length).indexOf(name);
    return at > 0 && at < loginEnd && !/[:/]/.test(text.charAt(at - 1)) ? '$…' : name;
  });
}

/** Who signs in, as far as a text says it. */
export interface Login {
  readonly user?: string;
  readonly password?: string;
  /** The variables without a value that stand for the user, and those that stand for the password. */
  readonly missingForUser: readonly string[];
  readonly missingForPassword: readonly string[];
}

/** What a text says about signing in, in the order in which it counts. */
interface Said {
  /** `name` or `name:password`. */
  readonly user: Word | undefined;
  readonly password: Word | undefined;
  readonly ofAddress: { readonly user?: string; readonly password?: string } | undefined;
  readonly rootPassword: Word | undefined;
}

export function loginOf({ user, password, ofAddress, rootPassword }: Said): Login {
  const own = user && splitLogin(user);
  const ownName = own?.name.missing.length === 0 ? own.name.text : undefined;
  const name = ownName ?? ofAddress?.user ?? (rootPassword && !own ? 'root' : undefined);
  const inAddress = ofAddress?.password === undefined ? undefined : { text: ofAddress.password, missing: [] };
  const secret =
    password ?? (ownName ? own?.password : inAddress) ?? (name === 'root' ? rootPassword : undefined);
  return {
    ...(name && { user: name }),
    ...(name && secret?.missing.length === 0 && { password: secret.text }),
    missingForUser: own ? missingIn(own.name, true) : [],
    missingForPassword: secret ? missingIn(secret, true) : [],
  };
}
