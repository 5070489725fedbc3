import { texts } from '../base/texts';
import type { ConnectionShell } from '../connections/remote-shell';
import type { LiveFile } from './live-file';
import { refusingWrites } from './lock-script';
import { quote } from './quote';

type AskedFile = Pick<LiveFile, 'file' | 'atStart'>;
export interface ScriptOptions extends Partial<Pick<ConnectionShell, 'timeoutMs' | 'signsInAt' | 'env'>> {
  readonly lock?: AskedFile | undefined;
}

/**
 * The flags of etcdctl 3.4 to 3.7 that also have a variable (`etcdctl --help`, GLOBAL OPTIONS), and their short forms.
 */
const flags: readonly (readonly [long: string, short?: string])[] = [
  ['auth-jwt-token'],
  ['cacert'],
  ['cert'],
  ['command-timeout'],
  ['debug'],
  ['dial-timeout'],
  ['discovery-srv', 'd'],
  ['discovery-srv-name'],
  ['endpoints'],
  ['hex'],
  ['insecure-discovery'],
  ['insecure-skip-tls-verify'],
  ['insecure-transport'],
  ['keepalive-time'],
  ['keepalive-timeout'],
  ['key'],
  ['max-recv-bytes'],
  ['max-request-bytes'],
  ['password'],
  ['user'],
  ['write-out', 'w'],
];

/** The flags of all commands that take no value. `--prefix` takes one in `make-mirror` and `check`. */
const SWITCHES = [
  '--auto-compact',
  '--auto-defrag',
  '--cluster',
  '--count-only',
  '--debug',
  '--dest-insecure-transport',
  '--detail',
  '--from-key',
  '--help',
  '--hex',
  '--ignore-lease',
  '--ignore-value',
  '--insecure-discovery',
  '--insecure-skip-tls-verify',
  '--insecure-transport',
  '--interactive',
  '--keys',
  '--keys-only',
  '--learner',
  '--listen',
  '--mark-compacted',
  '--no-dest-prefix',
  '--no-password',
  '--once',
  '--physical',
  '--prev-kv',
  '--print-value-only',
  '--progress-notify',
  '--range',
  '--skip-hash-check',
  '--stream',
];

/**
 * `lock` and `watch` run commands, which inherit etcdctl's environment. Without its endpoints, an etcdctl in such a command would
 * ask 127.0.0.1:2379. `eval` sees only our names, never a value.
 */
const HIDING = `# A variable that is hidden from this call comes back in a call inside it.
quorate_hide() {
  for quorate_variable do
    eval "[ -z \\"\\\${$quorate_variable-}\\" ] || export QUORATE_HIDDEN_$quorate_variable=\\"\\$$quorate_variable\\""
    unset "$quorate_variable"
  done
}
${flags.map(([long]) => restoring(variableOf(long))).join('')}`;

function restoring(variable: string): string {
  const hidden = `QUORATE_HIDDEN_${variable}`;
  return `[ -z "\${${hidden}-}" ] || export ${variable}="\${${variable}-$${hidden}}"\n`;
}

/**
 * A POSIX script that runs `etcdctl` with the arguments it gets. etcdctl refuses a flag while its variable is set, and
 * in our terminal the variables of the connection are always set; so the script removes the variable of each flag
 * that is given, for this call alone. With another user the connection's password goes, too. With `live`, it asks the
 * endpoints in that file at each call, unless the user chose others. With `timeoutMs`, etcdctl waits that long, unless
 * the user says how long. With `signsInAt`, the password is dropped when the user or `--cluster` names another
 * endpoint, and when `--debug` would print it. With `lock`, it refuses writes while that file says so. The script itself holds no secret.
 */
export function etcdctlScript(
  etcdctl: string,
  live: AskedFile | null,
  { timeoutMs, signsInAt, env, lock }: ScriptOptions = {},
): string {
  const branches = flags.map(
    ([long, short]) => `  ${patterns(long, short)}) quorate_hide ${variables(long)} ;;`,
  );
  // What follows `--` belongs to a command that etcdctl starts, or is a key.
  return `#!/bin/sh
${lock ? refusingWrites(lock) : ''}${HIDING}${ownPassword(env?.['ETCDCTL_USER'])}${timeoutMs === undefined ? '' : forSlowLink(timeoutMs)}${signsInAt ? keepingPassword(etcdctl, signsInAt) : ''}# A flag wins over the variable of the connection: etcdctl itself refuses to have both.
for quorate_word do
  case $quorate_word in
  --) break ;;
${branches.join('\n')}
  esac
done
unset quorate_word
${live ? fromFile(live) : ''}${forSnapshot(etcdctl)}exec ${quote(etcdctl)} "$@"
`;
}

/** etcdctl splits `name:password` only while there is no other password. */
function ownPassword(user: string | undefined): string {
  if (user === undefined) return '';
  return `# Another user may bring a password.
case \${ETCDCTL_USER-} in ${quote(user)}) ;; *:*) quorate_hide ETCDCTL_PASSWORD ;; esac
`;
}

/** Anybody may listen at another address, and `http://` would send the password in the clear. An address without a scheme has TLS only while `--insecure-transport` is false. */
function keepingPassword(etcdctl: string, endpoints: readonly string[]): string {
  const bare = endpoints.map((endpoint) => endpoint.replace(/^https?:\/\//, ''));
  const hasTls = endpoints.every((endpoint) => endpoint.startsWith('https://'));
  return `# The password of the connection goes only to its own endpoints. Ends with 2 when it would be printed.
quorate_keeps_password() (
  asked= open= subcommand= debug=\${ETCDCTL_DEBUG-} everywhere=\${ETCDCTL_CLUSTER-} elsewhere=\${ETCDCTL_DISCOVERY_SRV-} insecure=\${ETCDCTL_INSECURE_TRANSPORT-}
  for word do
    if [ -n "$open" ]; then
      # A value that looks like a flag could be read in two ways.
      case $word in -[!0-9]*) exit 1 ;; esac
      [ "$open" != --endpoints ] || asked=$asked\${asked:+,}$word
      open=
      continue
    fi
    case $word in
    --) break ;;
    ${patterns('user')} | ${patterns('password')}) exit 0 ;;
    ${patterns('discovery-srv', 'd')}) elsewhere=yes ;;
    ${patterns('cluster')}) everywhere=yes ;;
    ${patterns('debug')}) debug=\${word#*=} ;;
    ${patterns('insecure-transport')}) insecure=\${word#*=} ;;
    --endpoints=*) asked=$asked\${asked:+,}\${word#*=} ;;
    esac
    case $word in
    ${SWITCHES.join(' | ')} | --*=* | -[hil] | -w?*) ;;
    --prefix) case $subcommand in '' | ma* | ch*) open=$word ;; esac ;;
    --* | -w) open=$word ;;
    # Short flags can be bundled, and -d can be among them.
    -?*) exit 1 ;;
    *) subcommand=\${subcommand:-$word} ;;
    esac
  done
  case $debug in '' | 0 | [fF]*) ;; *) exit 2 ;; esac
  set -f
  IFS=,
  for endpoint in \${asked:-\${ETCDCTL_ENDPOINTS:-127.0.0.1:2379}}; do
    case \${endpoint%/} in
    ${endpoints.map(quote).join(' | ')}) ;;
    ${bare.map(quote).join(' | ')}) ${hasTls ? '[ "$insecure" = false ] || elsewhere=yes' : ''} ;;
    *) elsewhere=yes ;;
    esac
  done
  [ -z "$elsewhere" ] || exit 1
${checkingMembers(etcdctl, endpoints)})
if [ -n "\${ETCDCTL_PASSWORD-}" ]; then
  quorate_keeps_password "$@" || {
    if [ $? = 2 ]; then echo ${quote(texts.passwordNotPrinted)}; else echo ${quote(texts.passwordKept)}; fi >&2
    quorate_hide ETCDCTL_USER ETCDCTL_PASSWORD
  }
fi
`;
}

/**
 * With `--cluster`, etcdctl also signs in at the addresses that the members advertise. Behind a tunnel, their `localhost` is this
 * machine. The list has a line `"ClientURL" : "URL"` for each.
 */
function checkingMembers(etcdctl: string, endpoints: readonly string[]): string {
  return `# The password of the connection goes to no other address of a member.
  [ -n "$everywhere" ] || exit 0
  [ -z "$asked" ] || export ETCDCTL_ENDPOINTS="$asked"
  unset ETCDCTL_WRITE_OUT ETCDCTL_CLUSTER
  members=$(${quote(etcdctl)} \${quorate_timeout-} member list --write-out=fields </dev/null) || exit 1
  IFS='"' field= last=
  for word in $members; do
    [ "$field" != ClientURL ] || case \${word%/} in ${endpoints.map(quote).join(' | ')}) ;; *) exit 1 ;; esac
    field=$last last=$word
  done
`;
}

/**
 * The file goes with the terminal; what outlives it asks the endpoints that it started with. When there is nobody to ask, it names
 * a socket that does not exist, for which some commands wait for ever.
 */
function fromFile({ file, atStart }: AskedFile): string {
  return `# The endpoints follow the cluster, unless others are set.
if [ "\${ETCDCTL_ENDPOINTS-}" = ${quote(atStart)} ] && read -r quorate_endpoints 2>/dev/null <${quote(file)}; then
  ETCDCTL_ENDPOINTS=$quorate_endpoints
  case $quorate_endpoints in *,*) ;; unix:///*) [ -e "\${quorate_endpoints#unix://}" ] || echo ${quote(texts.noEndpoint)} >&2 ;; esac
fi
unset quorate_endpoints
`;
}

/**
 * The command timeout is a flag, because `put`, `get` and others start their clock before they read the variables. It comes first, so
 * the user's own wins. A snapshot gets none: without one, it has all the time that it needs.
 */
function forSlowLink(timeoutMs: number): string {
  return `# The link is slow.
export ETCDCTL_DIAL_TIMEOUT="\${ETCDCTL_DIAL_TIMEOUT:-${timeoutMs}ms}"
[ -n "\${ETCDCTL_COMMAND_TIMEOUT-}" ] || quorate_timeout=--command-timeout=${timeoutMs}ms
case " $* " in
*' snapshot save '*) ;;
*) set -- \${quorate_timeout-} "$@" ;;
esac
`;
}

/**
 * A member that is cut off would give an old snapshot. A linearizable read shows which one is up to date, even when etcd then refuses
 * the user; `endpoint health` would fail under an alarm. When no member is, etcdctl asks the user to choose one.
 */
function forSnapshot(etcdctl: string): string {
  return `# A snapshot comes from one member: the first that is up to date.
case " $* |\${ETCDCTL_ENDPOINTS-}" in
# The read would not get this flag, and could send the password without TLS.
*' --insecure-transport'*) ;;
*' snapshot save '*'|'*,*)
  set -f
  IFS=,
  for quorate_endpoint in $ETCDCTL_ENDPOINTS; do
    case $(ETCDCTL_ENDPOINTS=$quorate_endpoint ${quote(etcdctl)} \${quorate_timeout-} get health </dev/null 2>&1 >/dev/null && echo answered) in
    *answered | *'user name is empty'* | *'permission denied'*)
      ETCDCTL_ENDPOINTS=$quorate_endpoint
      break
      ;;
    esac
  done
  ;;
esac
`;
}

function patterns(long: string, short?: string): string {
  const both = `--${long} | --${long}=*`;
  return short === undefined ? both : `${both} | -${short}*`;
}

function variables(long: string): string {
  const own = variableOf(long);
  return long === 'user' ? `${own} ${variableOf('password')}` : own;
}

function variableOf(flag: string): string {
  return `ETCDCTL_${flag.toUpperCase().replaceAll('-', '_')}`;
}
