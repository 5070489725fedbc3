import type { Translation } from '@shared/language';
import type en from '../en/terminal';

export default {
  tabs: '终端',
  tab: '{n}：{name}',
  tabEnded: '{label}（已结束）',
  hint: 'etcdctl 访问 {name} 的所有端点',
  hintMember: 'etcdctl 访问 {name} 的 {member}',
  gone: '已删除的连接',
  outdated: '{name}（旧设置）',
  input: '终端 {n}。所有按键都会发给 Shell，按 F6 离开终端。',
  inputFor: '终端 {n}，{member}。所有按键都会发给 Shell，按 F6 离开终端。',
  leaves: '离开终端',
  missed: '… 已丢弃 {n} 字节较早的输出',
  new: {
    label: '新建终端',
    all: '连接所有端点',
    member: '仅连接 {member}',
  },
  note: {
    label: '关于此终端的 etcdctl',
    missing:
      '打开此终端时未安装适用于 etcd {cluster} 的 etcdctl，因此使用 PATH 中的版本。请在“设置”中安装，然后新建终端。',
    missingUnknown: '打开此终端时未安装 etcdctl，因此使用 PATH 中的版本。请在“设置”中安装，然后新建终端。',
    otherMinor:
      '这是 etcdctl {etcdctl}，而集群运行的是 etcd {cluster}，部分命令有差异。请在“设置”中安装对应版本，然后新建终端。',
    etcdChanged: '打开此终端后，集群已改用 etcd {cluster}。请新建终端以使用对应的 etcdctl。',
    renamed: '此终端属于“{name}”，提示符仍显示旧名称。',
    serverName: 'etcdctl 没有参数可指定此连接的服务器名称“{name}”，因此可能拒绝该证书。',
    onlyTls: 'etcdctl 不能混用 TLS 和非 TLS 端点，因此只访问 https 端点。',
    namespace: 'etcdctl 不使用此连接的命名空间，能访问集群的所有键。请在每个键前加上“{prefix}”。',
    withheld: '连接已锁定，而 Quorate 无法阻止此 etcdctl 写入，因此未让它连接。请解锁连接，然后新建终端。',
    unguarded: '连接现已锁定，但此终端的 etcdctl 仍可写入。',
    throughEngine:
      'etcdctl 通过 Quorate 访问此集群，请保持 Quorate 运行。--cluster 和 --endpoints 会绕过 Quorate，不使用其连接方式和证书。',
    portTaken:
      '打开此终端时，{nodes} 的端口被其他程序占用，因此 etcdctl 不会访问那里。请在所有节点运行后新建终端。',
    differentClusters: '此终端的端点指向不同的集群。请在“集群”中选定一个，然后新建终端。',
    outdated: '打开此终端后，连接已被更改。etcdctl 仍按旧设置访问 {endpoints}。请新建终端以使用新设置。',
  },
  readable: '屏幕阅读器模式',
  readableHint: '朗读程序的输出，按 F6 离开终端',
  close: '关闭',
  closeThis: '关闭终端 {n}',
  closing: {
    title: '关闭终端 {n}？',
    text: '它的 Shell 正在运行。关闭会结束 Shell 及其中启动的所有程序。',
    submit: '关闭终端',
  },
  follow: {
    title: '打开此链接？',
    text: '此链接由终端中的程序输出，指向：',
    submit: '打开链接',
  },
  paste: {
    lines: {
      title: '粘贴这几行？',
      text: '终端可能把每个换行当作 Enter，这些行可能会作为命令执行：',
    },
    long: {
      title: '粘贴这一长行？',
      text: '除非 bash 或 zsh 正在提示符处等待，否则它可能被截断，引号内的文本可能因此作为命令执行：',
    },
    cut: '文本共 {n} 个字符，这里只显示开头。',
    submit: '粘贴',
  },
  copyAll: '复制全部输出',
  copied: '已复制 {n} 行输出',
  restart: '重启 Shell',
  ended: {
    well: 'Shell 已退出。',
    code: 'Shell 已退出，退出码为 {code}。',
    signal: 'Shell 被 {signal} 终止。',
  },
  otherQuotes: '此命令的引号按 bash 书写，{shell} 的解析方式不同。请复制后修改引号。',
  search: {
    label: '搜索终端',
    none: '未找到',
    found: '{at} / {n}',
    previous: '上一个匹配项（Enter）',
    next: '下一个匹配项（Shift+Enter）',
    close: '关闭搜索',
  },
  empty: {
    title: '没有打开的终端',
    noConnection: '没有可供终端连接的集群',
    text: '终端是一个 Shell，带有与集群版本匹配的 etcdctl，并已为此集群配置好。',
  },
  off: {
    title: '终端未启用',
    text: '任何知道此地址的人都能获得本机的 Shell，因此需要手动启用。请这样启动 Quorate：',
    command: 'npm start -- --serve --terminal',
  },
} satisfies Translation<typeof en>;
