import { texts } from '../base/texts';
import type { LiveFile } from './live-file';
import { quote } from './quote';

/** The line of a terminal's lock file. */
export type LockLine = 'locked' | 'open';

/** The commands of etcdctl 3.4 to 3.7 that change nothing in a cluster. Any other counts as a write, and so does an abbreviation. */
const READING = ['get', 'watch', 'version', 'help', 'options', 'completion'];
const READING_IN_GROUP = {
  alarm: ['list'],
  auth: ['status'],
  check: [],
  downgrade: ['validate'],
  endpoint: ['health', 'status', 'hashkv'],
  lease: ['list', 'timetolive'],
  member: ['list'],
  role: ['get', 'list'],
  snapshot: ['save', 'status', 'restore'],
  user: ['get', 'list'],
};

/** While etcdctl looks for its command, every other flag takes the next word as its value. */
const SWITCHES = [
  '--cluster',
  '--debug',
  '--hex',
  '--insecure-discovery',
  '--insecure-skip-tls-verify',
  '--insecure-transport',
];

/** The part of a terminal's etcdctl that refuses writes while the file says `locked`. What outlives the file goes by `atStart`. */
export function refusingWrites({ file, atStart }: Pick<LiveFile, 'file' | 'atStart'>): string {
  const reading = [
    "' '",
    ...READING.map((command) => `'${command} '*`),
    // A group without a command prints its help.
    ...Object.entries(READING_IN_GROUP).flatMap(([group, commands]) =>
      ['', ...commands].map((command) => `'${group} ${command}'`),
    ),
  ];
  return `# A locked connection is only read.
quorate_only_reads() (
  first= second= is_value=
  for word do
    if [ -n "$is_value" ]; then
      is_value=
      continue
    fi
    case $word in
    --) break ;;
    -h | --help) exit 0 ;;
    ${SWITCHES.join(' | ')}) ;;
    --*=*) ;;
    --* | -?) is_value=yes ;;
    -* | '') ;;
    *) if [ -z "$first" ]; then first=$word; else second=\${second:-$word}; fi ;;
    esac
  done
  case "$first $second" in ${reading.join(' | ')}) exit 0 ;; esac
  exit 1
)
read -r quorate_lock 2>/dev/null <${quote(file)} || quorate_lock=${quote(atStart)}
if [ "$quorate_lock" != open ] && ! quorate_only_reads "$@"; then
  echo ${quote(texts.terminalLocked)} >&2
  exit 1
fi
unset quorate_lock
`;
}
