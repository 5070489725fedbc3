import type { Translation } from '@shared/language';
import type * as en from './en-drill';

const seeWindow = '请在窗口中运行，以便查看节点的日志。';
const startOthers = '请在之前的步骤中启动其他节点。';

export const drill = {
  description: '在临时集群上运行故障演练，并检验 etcd 的各项保证',
  name: '内置演练或 YAML 文件',
  nodes: '节点数（3 到 9），覆盖演练自身的设置',
  etcd: 'PATH 或 Quorate 设置中的 etcd 版本（如 3.6），或 etcd 的路径',
  html: '同时将报告和时间线写入单个 HTML 文件',
  junit: '同时将报告写成 JUnit XML',
  record: '同时写入录制文件，供回放或“quorate explain”使用',
  exitCodes: '退出码：0 所有保证均成立，1 有保证被违反或无法判定，2 无法运行。',
  builtIn: (ids) => `内置演练：${ids.join(', ')}`,
  wrongSize: '--nodes 必须是 3 到 9 之间的数字。',
  notFound: (name) => `“${name}”既不是内置演练，也不是可读取的文件。`,
  correct: (file) => `请修正 ${file} 后重新运行。`,
  notWritable: (file) => `Quorate 无法写入“${file}”。`,
  chooseFile: '请在你自己已有的文件夹中选择普通文件，不能是链接。',
  noEtcd: (wanted, found) => `未找到 ${`etcd ${wanted}`.trim()}（现有：${found.join('、') || '无'}）。`,
  getEtcd: '请将 etcd 加入 PATH，或在 Quorate 的设置中安装。',
  starting: '正在启动演练集群…',
  interrupted: '演练被中断。',
  stopped: (reason) => `演练已停止。${reason}`,
  bug: 'Quorate 遇到了意外错误。',
  seeWindow,
  program: {
    drill: '在命令连接后，执行内置演练（如 kill-leader）或 YAML 文件中的步骤',
    stop: '演练结束后终止命令，而不是等待它退出',
    needsDrill: '--junit、--html 和 --stop 需要与 --drill 一起使用。',
    waits: '你的程序连接后，演练即开始。',
    missed: '故障没有影响你的程序正在使用的成员。请试试 --drill rolling-restart，它会影响每个成员。',
    stillRuns: '演练已结束，你的程序仍在运行。按 Ctrl+C 可将其结束；下次可使用 --stop。',
  },
  advice: {
    DRILL_NOT_READY: seeWindow,
    QUORUM_NEEDS_NODE: startOthers,
    NODE_NOT_JOINED: startOthers,
    MEMBERS_NOT_CONNECTED: '请在之前的步骤中启动所有成员并修复链路。',
    NO_SPACE: '请在写入步骤之前压缩、整理碎片并解除告警。',
    DISK_FULL: '请释放空间，或设置 TMPDIR。',
  },
} satisfies Translation<typeof en.drill>;
