import type { Translation } from '@shared/language';
import type en from '../../en/local/dialogs';

export default {
  create: {
    title: '新建集群',
    submit: '创建',
    name: '名称',
    size: '节点数',
    other: '其他',
    otherSize: '节点数量',
    etcd: 'etcd',
    source: { settings: '来自设置', app: '已下载', path: '位于 PATH' },
    unusable: '不可用',
    download: '下载其他版本…',
    advanced: '高级',
    heartbeat: '心跳间隔',
    election: '选举超时',
    electionHint: '至少为心跳间隔的 5 倍：{min} 毫秒',
    electionShort: 'etcd 要求至少为心跳间隔的 5 倍，请设为 {min} 毫秒或以上。',
    quota: '数据库配额',
    quotaHint: '留空则使用 etcd 的默认值 2 GiB',
    quotaUnit: '配额单位',
    snapshot: '快照间隔',
    snapshotUnit: '个条目',
    snapshotHint: '留空则使用该版本的默认值',
    compaction: '自动压缩',
    compactionMode: { off: '关闭', periodic: '按时间', revision: '按修订版本' },
    compactionKeep: '保留',
    compactionHint: { periodic: '时长，如 1h 或 30m', revision: '修订版本数，如 1000' },
    flags: '额外参数',
    flagsHint:
      '每行一个，格式为 --name=value。etcd 的 HTTP 网关默认关闭，因为任何网页都能通过它读写；可用 --enable-grpc-gateway=true 开启。--enable-v2 同样会让网页得以访问。',
    firstPort: '起始端口',
    firstPortHint: '留空则自动选择 {n} 个空闲端口',
    range: '请输入 {min} 到 {max} 之间的整数。',
    retention: {
      periodic: '请输入时长，如 1h 或 30m。',
      revision: '请输入修订版本数，如 1000。',
    },
    nameEmpty: '请输入 1 到 60 个字符的名称。',
    nameSigns: '名称不能包含 / 或 \\。',
  },

  rename: { title: '重命名 {name}', name: '新名称', submit: '重命名' },

  duplicate: {
    title: '创建 {name} 的副本',
    text: '创建并启动一个设置相同、不含数据的集群。',
    name: '新集群的名称',
    submit: '创建副本',
    suggestion: '{name} 副本',
  },

  tuning: {
    title: '{name} 的设置',
    text: '下次启动时对所有节点生效。',
    submit: '保存',
    overQuota: '使用此配额，etcd 将拒绝写入',
    overQuotaText: '{node} 的数据库已达 {size}，而配额为 {quota}。请调大配额。',
  },
  etcd: {
    title: '更换 {name} 的 etcd',
    text: '节点下次启动时生效，数据保留。在节点用新版本运行之前，都可以换回。',
    previous: '之前使用',
    noOther: '未安装其他 etcd，请先安装所需的版本。',
    install: '安装其他版本…',
    submit: '更换',
    done: '{name} 下次启动时将使用 etcd {version}',
    advised: '建议先升级到 {first} 或更高的补丁版本',
    advisedWhy:
      '数据由 etcd {written} 写入。etcd 建议在升级到 {version} 之前先完成这一步，否则早已移除的成员可能重新出现。',
    snapshots:
      '首次运行时会不断生成 Raft 快照，写入会变慢，直到节点重启。如果没有快照，etcd 3.7 的早期版本以后将无法用这些数据启动。',
    final: '所有节点都用它运行过之后，etcd 不支持降级到 {from}。',
    writeFirst: '如果用 etcdctl 添加过成员，请先写入一个键，否则该成员可能丢失。',
    panics: '对于始于 3.5 的数据，etcd {version} 可能发生 panic。建议使用 3.7.5 或更高版本。',
    v2: '存在 v2 键时，etcd {version} 无法启动',
    v2Why:
      '此集群启用了 v2 API。如果用它写入过键，请保留当前的 etcd。若要舍弃 v2 键并升级，请先保存快照再还原：快照只包含 v3 键。',
    flags: 'etcd {version} 不支持部分额外参数',
    flagsBack: '回退到 etcd {version} 也会还原它当时使用的参数，之后对参数的更改将丢失。',
    flagTo: '{from} 改为 {to}',
    flagGone: '此版本不接受 {from}，将移除它',
    notYet: '启动 {name} 的所有节点，以完成到 etcd {version} 的切换',
    outside:
      'Quorate 之外的成员也必须运行 etcd {version}，切换才能完成。请更新它们，或用“etcdctl member remove”移除。',
    replaceFirst: '启动 {name} 并对 {nodes} 选择“替换…”，以完成到 etcd {version} 的切换',
    failed: '{name} 无法用 etcd {version} 运行',
    backText: '集群上次正常运行时使用的是 etcd {before}，它仍能读取这些数据。',
    downgrading: '降级仍处于启用状态。启动后，请打开终端并输入 etcdctl downgrade cancel。',
    back: '回退到 etcd {before}',
    backDone: '{name} 已换回 etcd {before}，现在可以启动。',
  },

  remove: {
    title: '删除 {name}？',
    text: '将停止以下文件夹中的 {n} 个节点，并永久删除其全部数据。',
    linked: '以下链接只删除链接本身，不删除其指向的内容：',
    type: '输入 {name} 以确认',
    submit: '删除集群和数据',
  },
} satisfies Translation<typeof en>;
