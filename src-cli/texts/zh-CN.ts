import type { Translation } from '@shared/language';
import type { en } from './en';
import { checkpoints } from './zh-CN-checkpoints';
import { clusters } from './zh-CN-clusters';
import { doctor } from './zh-CN-doctor';
import { generate } from './zh-CN-generate';
import { drill } from './zh-CN-drill';
import { guards } from './zh-CN-guards';
import { open, serve } from './zh-CN-hosts';
import { keys } from './zh-CN-keys';
import { run } from './zh-CN-run';
import { snapshot } from './zh-CN-snapshot';
import { storage } from './zh-CN-storage';

/** commander's own words, in the order in which they are replaced. */
const phrases: typeof en.program.phrases = [
  [/^Usage: /m, '用法：'],
  [/^Options:/m, '选项：'],
  [/^Arguments:/m, '参数：'],
  [/^Commands:/m, '命令：'],
  [/display help for command/g, '显示命令的帮助'],
  [/\(choices:/g, '(可选:'],
  [/(?<=\(|,\s+)default:/g, '默认:'],
  [/^unknown option '(.*)'/i, '未知选项“$1”。'],
  [/^unknown command '(.*)'/i, '未知命令“$1”。'],
  [/\(?Did you mean (?:one of )?(.+)\?\)?/, '你是否想输入 $1？'],
  [/^missing required argument '(.*)'/i, '缺少必需的参数“$1”。'],
  [/^option '(.*)' argument missing/i, '选项“$1”缺少值。'],
  [/^required option '(.*)' not specified/i, '缺少必需的选项“$1”。'],
  [
    /^too many arguments.* Expected (\d+) arguments? but got (\d+)\./i,
    '参数过多：应为 $1 个，实际为 $2 个。',
  ],
  [/^option '(.*)' argument '(.*)' is invalid\. ?/i, '选项“$1”的值“$2”无效。'],
  [/^command-argument value '(.*)' is invalid for argument '(.*)'\. ?/i, '参数“$2”的值“$1”无效。'],
  [/Allowed choices are (.*)\./, '可选值：$1。'],
  [/^option '(.*)' cannot be used with option '(.*)'/i, '选项“$1”不能与“$2”同时使用。'],
];

export const zhCN = {
  checkpoints,
  clusters,
  drill,
  guards,
  keys,
  open,
  run,
  serve,
  doctor,
  generate,
  snapshot,
  storage,

  groups: { app: '应用：', upkeep: '集群运维：', failures: '故障研究：', shell: 'Shell 集成：' },

  explain: {
    description: '解说 etcd 日志或录制文件中的选举过程',
    files: '同一集群的日志，纯文本或 gzip；省略或为“-”时读取标准输入',
    examples: `示例：
  quorate explain n1.log n2.log n3.log
  journalctl -u etcd --no-pager | quorate explain`,
    nothing: '没有可读取的日志。',
    nameLogs: '请指定日志文件，或通过管道传入。',
    notFound: (path) => `文件“${path}”不存在。`,
    isFolder: (path) => `“${path}”是文件夹。`,
    nameFilesIn: (path) => `请指定其中的日志，例如“${path.replace(/\/$/, '')}/*.log”。`,
    stdin: 'stdin',
    reading: (name) => `正在读取 ${name}…`,
    working: '正在查找选举…',
    head: (name, from, to, zone) => `${name}：${from} 至 ${to}（${zone}）`,
    story: (at, title) => `${at}  ${title}`,
    noStory: '这段时间内未发现选举、失去多数派或节点被隔离。',
  },

  completion: {
    description: '输出 Shell 的命令补全脚本',
    shell: 'Shell 的类型',
    examples: `在 Shell 的启动文件中添加一行：
  ~/.bashrc                  eval "$(quorate completion bash)"
  ~/.zshrc（compinit 之后）  eval "$(quorate completion zsh)"`,
  },

  program: {
    description: '运行真实的本地 etcd 集群，看清背后的共识过程。不带命令时打开窗口。',
    version: '显示版本',
    help: '显示此帮助',
    json: '以 JSON 输出，包括错误',
    more: `退出码：0 正常，1 发现问题或保证不成立，2 无法运行。

QUORATE_LANG 指定语言：en 或 zh-CN。
QUORATE_DATA 指定数据目录，默认为
  Linux    ~/.local/share/quorate 或 $XDG_DATA_HOME/quorate
  macOS    ~/Library/Application Support/Quorate
  Windows  %APPDATA%\\Quorate`,
    phrases,
    seeHelp: (command) => `请参阅“${command} --help”。`,
    unexpected: (message) => `Quorate 遇到了意外错误：${message}`,
    report: '请重试。如果再次出现，请附上 --json 的输出进行反馈。',
  },
} satisfies Translation<typeof en>;
