/** Every name of a secret has one of these in it. Searching for them is much faster than reading each name. */
export const NAME_HINT =
  /pass|pw|psk|secret|token|credential|authorization|_key|(?:api|access|account|private|signing|encryption|master|client|tls|jwt|hmac)[-.]?key/i;

/** The long words may end another one, as in PGPASSWORD. The short ones may not: "bypass" is no secret. */
const SECRET_WORD =
  /(?:passwords?|passwd|passphrase|secrets?|tokens?|credentials?|(?:api|access|account|private|secret|signing|encryption|master|client|tls|jwt|hmac) ?keys?|\b(?:db|require)?(?:pass|pwd?)|\bpsk)\b|\bauthorization$/;

/** Among variables, a key is nearly always a secret, as in STRIPE_KEY. */
const KEY_VARIABLE = /^[A-Z\d_]+(?<!PUBLIC|PARTITION|SORT|PRIMARY|FOREIGN|ROUTING|CACHE)_KEY$/;

/** A name that ends in one of these tells about a secret, as `secretName` and `token_ttl` do. */
const LAST_WORD =
  /\b(?:age|algorithm|count|days|dir|duration|enabled|endpoint|expir(?:ation|es|y)|file|header|hours|interval|issuer|length|lifetime|limit|method|minutes|mode|ms|name|namespace|optional|path|policy|provider|rate|refs?|required|seconds|size|timeout|ttl|type|ur[il])$/;
/** So does a name that begins with one of these. nginx has `proxy_pass`. */
const FIRST_WORDS = /^(?:max|min|num|fencing|proxy pass$|image pull )/;

/** `dbPassword2` and `DB_PASSWORD` are both "db password". */
function wordsOf(name: string): string {
  return name
    .replace(/([a-z])(?=[A-Z])/g, '$1 ')
    .toLowerCase()
    .replace(/[^a-z]+/g, ' ')
    .trim();
}

/** Whether a name stands for a setting or a reference, even where it is part of something secret. */
export function isHarmlessName(name: string): boolean {
  return LAST_WORD.test(wordsOf(name));
}

/** Whether a field or a variable is named like a password, a token or a secret. */
export function isSecretName(name: string): boolean {
  if (KEY_VARIABLE.test(name)) return true;
  const words = wordsOf(name);
  return SECRET_WORD.test(words) && !FIRST_WORDS.test(words) && !LAST_WORD.test(words);
}

const SECRET_FOLDER = /(?:^|[/:])(?:secrets?|passwords?|tokens|credentials)[/:]/i;

/** Whether a key is named like a secret, or is in a folder of secrets. */
export function isSecretKey(key: string): boolean {
  if (!NAME_HINT.test(key)) return false;
  const name = key.slice(key.lastIndexOf('/') + 1);
  return isSecretName(name) || (SECRET_FOLDER.test(key) && !isHarmlessName(name));
}

/** Whether a value says only that something is on, off or not set. */
export function isFlag(value: string): boolean {
  return value.length < 16 && /^\s*(?:true|false|null|none|~|""|''|\{\}|\[\])?\s*$/i.test(value);
}
