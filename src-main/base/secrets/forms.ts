import { MASK } from '@shared/values/secrets';
import { isSecretName } from './names';

/** Secrets that no field names. Each form has a word that it needs, and a pattern whose group is the text before the secret. */
const FORMS: readonly (readonly [hint: RegExp, pattern: RegExp])[] = [
  // Tokens of GitHub, GitLab, Slack and Stripe.
  [
    /gh[opsur]_|_pat_|glpat-|xox|k_live_|k_test_/,
    /\b(gh[opsur]_|github_pat_|glpat-|xox[abps]-|[sr]k_(?:live|test)_)[\w-]{6,}/g,
  ],
  [/eyJ/, /(?<![\w-])()eyJ[\w-]{8,}\.eyJ[\w-]{8,}\.[\w-]*/g],
  [/hooks\.slack/, /(hooks\.slack\.com\/services\/)[\w/]+/g],
  // A user without a password is a token.
  [/@/, /(\bhttps?:\/\/)[\w-]+(?=@)/g],
  // Docker's config.json.
  [/"auth"/, /("auth"\s*:\s*")[\w+/=]{8,}/g],
  // redis.conf and .netrc.
  [/requirepass|masterauth|login /, /(\b(?:requirepass|masterauth|login +\S+\s+password) +)[^\s=:][^\s"]*/g],
  [/(?:[Dd]|BY|by) '/, /(\b(?:password|identified by) ')(?:[^'\n]|'')+/gi],
  [/curl /, /( (?:-u|--user) +["']?[\w.@-]+:)[^\s"']+/g],
  [/mysql/, /(\bmysql\w* [^\n]{0,200}?(?<= )-p)[^\s"]+/g],
];
const ANY_HINT = new RegExp(FORMS.map(([hint]) => hint.source).join('|'));

/** A container's variable whose value comes before its name, in JSON or YAML. */
const VALUE_FIRST =
  /("value"\s*:\s*")[^"\\]*(?:\\.[^"\\]*)*(?="\s*,\s*"name"\s*:\s*"([\w.-]+)")|(- value: )[^\r\n]+(?=\r?\n +name: ["']?([\w.-]+))/g;

/** Masks the secrets that their form gives away, or a name that comes after them. */
export function maskForms(text: string): string {
  let masked = text;
  if (ANY_HINT.test(text))
    for (const [hint, pattern] of FORMS) if (hint.test(text)) masked = masked.replace(pattern, `$1${MASK}`);
  if (!masked.includes('value')) return masked;
  return masked.replace(
    VALUE_FIRST,
    (all, json?: string, jsonName?: string, yaml?: string, yamlName?: string) =>
      isSecretName(jsonName ?? yamlName ?? '') ? `${json ?? yaml ?? ''}${MASK}` : all,
  );
}
