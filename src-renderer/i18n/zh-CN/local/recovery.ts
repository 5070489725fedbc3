import type { Translation } from '@shared/language';
import type en from '../../en/local/recovery';

export default {
  stops: '所有节点将停止。用 etcdctl 添加的成员请自行停止：它不属于新集群，否则会继续提供旧数据。',
  join: '其他节点以新成员的身份加入，并同步它的数据。',
  rejoins: '{nodes} 此前已从集群中移除，将重新成为成员。',
  also: '较新版本的 etcd 会将修订版本增加十亿并压缩历史，数据库大小可能因此翻倍。Quorate 会停止为此集群的租约续约，并丢弃正在等待 Leader 的变更。负载发现新集群后即结束，在此之前可能还会写入少量键。',
  v2: '此集群启用了 v2 API。只有 v3 键会进入新集群，请先保存 v2 键。',
  safe: '每个节点的旧数据都会保留在新数据旁边。如果第一个节点无法启动，所有节点都会换回原有数据。',
  unsafe:
    '{nodes} 的数据已被删除或替换，Quorate 无法保留或换回。如需先保存键，请打开节点的终端，输入 etcdctl snapshot save FILE。',
  progress: '{up}/{n} 个节点已加入并在线',

  lost: {
    label: '恢复方式',
    text: '如果节点仍有最新的数据，重新启动即可。否则：',
    lacksData: '数据可用的投票成员太少。要恢复集群：',
  },

  inPart: '数据已恢复，但仍缺少节点',
  undone: {
    title: '{name} 未还原',
    text: '还原或恢复未完成，所有节点已换回旧数据。你可以按原样启动集群，或重试。如果 Quorate 曾被杀死，此后的写入只保存在节点的“data-…-undone”文件夹中。',
  },

  node: {
    title: '从单个节点恢复 {name}',
    first:
      '仅在其他节点永久丢失时使用。如果能用最新的数据重新启动多数派，集群即可继续运行，不会丢失任何数据。',
    from: '保留此节点的数据',
    reading: '正在读取数据…',
    index: '日志条目已保存至 {index}',
    removed: '已从集群中移除，没有之后的写入',
    notJoined: '尚未完成加入，可能缺少部分或全部键',
    lastIndex: '未运行，日志条目已保存至 {index}',
    revision: '{hint}，修订版本 {revision}',
    leastRevision: '{hint}，修订版本至少为 {revision}',
    portTaken: '上次启动时端口 {port} 被占用；{hint}',
    damaged: '数据已损坏',
    corrupt: 'CORRUPT 告警指向此节点',
    disputed:
      '各节点的数据不一致，告警指向的也可能是健康节点。请选择你信任的节点。节点运行时，可用“比较数据”查看哪些节点一致。',
    mixed: '各节点的数据来自不同的集群，无法比较日志条目。请选择含有所需键的节点。',
    forked:
      '各节点的历史不同，可能有节点回退到了旧数据。每个节点都可能有其他节点缺少的写入。请选择含有所需键的节点。',
    quorumBack: '集群已恢复多数派',
    quorumBackText: '无需再执行恢复，否则可能丢失已确认的写入。',
    unknown: '最后的日志条目未知',
    maybeBehind: '{node} 可能落后于 {ahead}，它缺少的写入将会丢失。',
    behind: '{node} 保存的日志条目比 {ahead} 少。选择 {ahead} 可保留更多写入。',
    copy: '你曾于 {at} 复制 {node} 的数据，该副本可能包含更多写入。如需使用，请在集群菜单中选择“还原快照…”。',
    cutOff: '已隔离；{hint}',
    paused: '已暂停；{hint}',
    learner: 'Learner；{hint}',
    becomesVoter: '{node} 是 Learner，恢复后将成为投票成员，届时集群有 {n} 个投票成员。',
    choose: 'Quorate 不知道哪个节点的日志条目最多。请选择集群最后一次有 Leader 时在线的节点。',
    hasAuth: '认证已启用。以 root 身份登录后，其他节点才能加入，届时请启动它们。',
    isDowngrading:
      '降级正在进行，其他节点暂时无法加入。请打开终端输入 etcdctl downgrade cancel，再启动它们。',
    hasAlarm: '当前有告警。如果恢复后告警仍在，解除之前将无法写入。',
    submitNone: '恢复',
    begins: '{node} 用自己的数据启动新集群，并作为唯一成员。',
    lost: '{node} 上没有的写入即使已确认，也会从集群中消失。如果它曾崩溃，最后几次写入也可能缺失。',
    submit: '从 {node} 恢复',
    notNeeded: '集群有多数派，无需恢复',
  },

  database: {
    label: '或使用节点的数据库',
    choose: '选择…',
    hint: '无需预写日志即可使用，但可能缺少最后几次写入。带日期的文件夹是还原或恢复之前的数据，“data-copy”是你复制的副本。',
    index: '{at}，索引 {index}',
  },

  snapshot: {
    title: '将快照还原到 {name}',
    first: '快照将替换集群中的所有键。',
    file: '快照文件',
    fileHint: '由“etcdctl snapshot save”生成的文件，或已停止节点的数据目录中的 member/snap/db。',
    look: '读取文件',
    holds: '{n} 个键，修订版本 {revision}',
    uncounted: '修订版本 {revision}。键太多，未统计数量。',
    needs: '其数据需要 etcd {version} 或更高版本。',
    begins: '一个节点用快照数据启动新集群，并作为唯一成员。',
    lost: '此文件中没有的写入即使已确认，也会全部丢失。',
    lostUpTo: '此文件中没有的写入即使已确认，也会全部丢失。集群的修订版本至少已达 {last}。',
    isDowngrading:
      '此文件保存于降级期间，其他节点暂时无法加入。请打开终端输入 etcdctl downgrade cancel，再启动它们。',
    goesBack: '修订版本将从 {revision} 之后继续。请重启监听键的客户端，否则它们会漏掉变更且不报错。',
    noChecksum: '此文件没有校验和，无法发现损坏的键或值。',
    hasAuth: '此文件启用了认证。如果 Quorate 没有其中 root 的密码，请在还原后登录，再启动其他节点。',
    hasAlarm: '此文件保存于告警期间。解除告警之前，还原后的集群会拒绝写入。',
    isTooLarge:
      '其数据库为 {size}，而集群配额为 {quota}，etcd 将拒绝写入。要调大配额，请停止集群并选择“编辑设置…”。',
    mayOutgrow:
      '其数据库为 {size}，还原时可能翻倍，而集群配额为 {quota}。如果 etcd 随后拒绝写入，请按告警横幅中的步骤处理。',
    submit: '替换所有键',
  },
} satisfies Translation<typeof en>;
