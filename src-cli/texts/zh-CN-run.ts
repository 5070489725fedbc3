import type { Translation } from '@shared/language';
import type * as en from './en-run';

export const run = {
  description: '在临时集群上运行命令，例如你的测试',
  command: '程序及其参数；不经过 shell 解析',
  nodes: (count) => `节点数（默认：文件中的设置，否则为 ${count}）`,
  security: '集群对客户端的安全要求（默认：文件中的设置，否则为 none）',
  file: '描述集群的文件（默认：当前文件夹中的 quorate.yaml，如果存在）',
  noFile: '忽略当前文件夹中的 quorate.yaml',
  more: `命令会获得 ETCDCTL_ENDPOINTS、ETCD_ENDPOINTS、TLS 和用户的环境变量，
PATH 中也会有 etcdctl。结束后，集群会被删除，命令遗留的进程也会被终止。

退出码：命令的退出码；被信号终止时为 128 + n，127 未找到命令，
126 命令无法执行，2 集群未能启动。

示例：
  quorate run -- npm test
  quorate run --nodes 1 --etcd 3.6 -- go test ./...`,
  starting: '正在启动临时集群…',
  badSize: (most) => `集群的节点数必须是 1 到 ${most}。`,
  notFound: (file) => `未找到命令“${file}”。`,
  noShell: "请检查命令名称和 PATH。如需管道或变量，请使用 shell：quorate run -- sh -c '…'",
  notExecutable: (file, reason) => `无法运行命令“${file}”（${reason}）。`,
  makeExecutable: '请确认它是程序，并且你有执行权限。',
  library: {
    badOption: (name, given) =>
      `startCluster 不接受${name === null || given === `"${name}"` ? '' : ` ${name} 的值`} ${given}。`,
    options:
      '可用的选项为 nodes（数字）、etcd（版本或路径，字符串）、security（none、password、tls 或 mutual-tls）和 file（路径或 false）。',
    stopped: '集群已停止。',
    startAnother: '请用 startCluster() 启动新的集群。',
    groups: "每个节点最多指定一次，例如 split(['n1', 'n2'])。",
    notStarted: (node, folder) => `${node} 未能启动。集群停止之前，其日志位于 ${folder}。`,
    noElection: (folder) => `节点数量足够，但未能及时选出 Leader。集群停止之前，节点日志位于 ${folder}。`,
  },
} satisfies Translation<typeof en.run>;
