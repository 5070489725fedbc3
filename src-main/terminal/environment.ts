import { type Environment, userEnvironment } from '../base/programs/user-environment';

/** Variables from other terminals that would mislead programs in ours. */
const misleading =
  /^(TERM(CAP|_PROGRAM.*|INFO)?|COLORTERM|COLUMNS|LINES|WINDOWID|VTE_VERSION|TMUX.*|STY|WINDOW|(BASH_)?ENV|NO_COLOR|FORCE_COLOR)$/;

/** etcdctl's own variables, one for each of its flags. */
const etcdctl = /^ETCDCTL_/;

/**
 * The environment of a shell in our terminal: the user's, without misleading variables, and with the
 * connection's (`own`). Sets the locale if it is missing, as in an app that was not started from a terminal:
 * without a locale, shells treat UTF-8 as separate bytes.
 */
export function shellEnvironment(
  own: Readonly<Record<string, string>>,
  base: Environment,
  platform: NodeJS.Platform,
): Record<string, string> {
  const env = Object.fromEntries(
    Object.entries(userEnvironment(base, platform)).filter(
      ([name]) => !misleading.test(name) && !etcdctl.test(name),
    ),
  );
  const hasLocale = ['LC_ALL', 'LC_CTYPE', 'LANG'].some((name) => env[name]);
  if (!hasLocale && platform !== 'win32') env['LC_CTYPE'] = platform === 'darwin' ? 'UTF-8' : 'C.UTF-8';
  return { ...env, TERM: 'xterm-256color', COLORTERM: 'truecolor', TERM_PROGRAM: 'Quorate', ...own };
}
