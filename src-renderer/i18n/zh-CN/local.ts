import type { Translation } from '@shared/language';
import type en from '../en/local';
import dialogs from './local/dialogs';
import faults from './local/faults';
import members from './local/members';
import recovery from './local/recovery';
import trouble from './local/troubles';
import upgrade from './local/upgrade';

export default {
  recovery,
  empty: {
    title: '一键在本机运行真实的 etcd 集群',
    elsewhere: '已有 etcd 在运行？',
    elsewhereText: '输入它的端点，或粘贴一条 etcdctl 命令。',
    connect: '连接远程集群…',
    text: '三个 etcd 进程各有自己的数据，在你眼前选出 Leader。杀死一个，看看其余节点如何继续工作。',
    create: '创建 3 节点集群',
    customise: '自定义…',
  },

  unreadable: {
    title: '无法读取 {n} 个本地集群',
    text: 'Quorate 未改动这些文件夹中的任何内容。',
    newer:
      '此集群的记录由更新版本的 Quorate 写入（格式 {version}，当前版本最高支持 {known}）。请更新 Quorate 后再打开。',
    damaged:
      'cluster.json 已损坏：{detail}。请修复它；如果不再需要此集群，可删除该文件夹。然后点击“重新加载”。',
    damagedField:
      'cluster.json 中的“{field}”无效：{detail}。请修复它；如果不再需要此集群，可删除该文件夹。然后点击“重新加载”。',
    otherCluster:
      'cluster.json 属于集群 {cluster}。请将文件夹重命名为 {cluster}；如果该名称已被占用，请先确认所需的数据在哪个文件夹中。然后点击“重新加载”。',
    outdated:
      'cluster.json 比节点 {node} 旧，可能来自备份。请放回与这些节点对应的 cluster.json，然后点击“重新加载”。',
    missing: '缺少 cluster.json。请将它放回；如果不再需要这些数据，可删除该文件夹。然后点击“重新加载”。',
    link: '此文件夹链接到 {target}，但无法打开：{detail}。请连接它所在的磁盘或修复链接，然后点击“重新加载”。如果不再需要此集群，可删除链接。',
    unread: '无法读取 cluster.json：{detail}。请检查其权限，然后点击“重新加载”。',
    runs: '仍在运行：{nodes}。Quorate 关闭时将一并停止。',
    kept: '仍在运行：{nodes}。Quorate 关闭后仍会继续运行。',
    gone: '此文件夹已不存在。请将它放回或停止其节点，然后点击“重新加载”。',
    rescue:
      '键并不保存在 cluster.json 中，没有它也能找回：停止旧节点，用相同的 etcd 新建集群，再选择“还原快照…”，读取每个旧节点的 data/member/snap/db。节点可能落后，请还原修订版本最高的文件。',
    node: '{name}（进程 {pid}）',
    stop: '停止',
    reload: '重新加载',
    still: '仍有 {n} 个集群无法读取',
  },

  restartNodes: '逐个重启 {n} 个节点',

  unprotected: {
    title: '重启 {nodes} 以完成 Quorate 更新',
    text: '节点由旧版 Quorate 启动。重启之前，它对其他用户和网页的防护较弱，也无法切断链路。如果另有节点离线，重启可能中断写入。',
  },

  leftByDrill: {
    title: '{name} 是演练“{drill}”遗留的集群',
    text: 'Quorate 没来得及删除此集群就退出了。你可以删除它，或重命名以保留。',
  },

  header: {
    addNode: '添加节点…',
    recover: '从单个节点恢复…',
    restore: '还原快照…',
    split: '分区…',
    links: '链路…',
    menu: '集群 {name}：更多操作',
    start: '启动',
    stop: '停止',
    startRest: '启动已停止的节点',
    killLeader: '杀死 Leader',
    killLeaderHint: '用 SIGKILL 让 {node} 崩溃，其余节点将选出新的 Leader',
    noLeader: '当前没有 Leader',
    leaderElsewhere: 'Leader 是 {leader}，它在 Quorate 之外运行',
    notRunning: '没有节点在运行',
    keeping: '正在保存…',
    stopping: '正在停止…',
    deleting: '正在删除…',
    kept: '保持运行',
    keptHint: 'Quorate 关闭后节点继续运行',
    new: '新建集群…',
    etcd: '升级 etcd…',
    tuning: '编辑设置…',
    etcdRunning: '请先停止集群',
    rename: '重命名…',
    duplicate: '创建副本…',
    openFolder: '打开文件夹',
    keepRunning: 'Quorate 关闭后保持运行',
    share: '允许其他用户和容器连接',
    shared: '对其他用户开放',
    sharedHint: '本机的所有用户都能读写它的键',
    delete: '删除…',
  },

  submenu: { network: '网络', data: '备份与恢复', access: '访问控制', settings: '设置' },

  share: {
    title: '向其他用户开放 {name}？',
    text: '本机的所有用户都将能读写它的键。它仍然只监听 127.0.0.1。',
    submit: '允许连接',
  },
  lastCopy: {
    title: '结束 etcd？键可能丢失',
    text: '它的文件已被删除，某些键可能只存在于运行中的进程里。如需先保存，请打开节点的终端，输入 etcdctl snapshot save FILE。',
    submit: '仍然结束',
  },
  losingData: {
    title: '{nodes} 的数据在 etcd 运行期间被删除或替换',
    replace: 'etcd 可能在几秒内退出。其他节点有副本，请在该节点的菜单中选择“替换…”。',
    recover:
      'etcd 可能在几秒内退出，而持有副本的节点不足多数派。副本可能落后，请先保存快照：打开 Leader 的终端，输入 etcdctl snapshot save FILE。然后停止集群，选择“从单个节点恢复…”，并选用仍有数据的节点。',
    save: 'etcd 可能在几秒内退出，且其他节点都没有副本。请在停止节点或关闭 Quorate 之前立即保存快照：打开节点的终端，输入 etcdctl snapshot save FILE。然后在集群菜单中选择“还原快照…”。',
  },

  story: {
    lost: {
      killed: '{node} 于 {at} 被杀死',
      stopped: '{node} 于 {at} 被停止',
      paused: '{node} 于 {at} 被暂停',
      crashed: '{node} 于 {at} 崩溃',
      'cut-off': '{node} 于 {at} 被隔离',
      unknown: '{node} 不再是 Leader',
    },
    elected: '{leader} 自 {at} 起担任 Leader（任期 {term}）',
    electedAgain: '{leader} 自 {at} 起再次担任 Leader（任期 {term}）',
    electedAfter: '{leader} 在 {duration}后接任（任期 {term}）',
    electedAgainAfter: '{leader} 在 {duration}后再次当选（任期 {term}）',
    forced: '{node} 的任期更高，触发了选举；现在的 Leader 是 {leader}（任期 {term}）',
    noQuorum: '失去多数派，写入被拒绝',
    both: '{lost}；{then}',
    electing: {
      killed: '{node} 于 {at} 被杀死；其余节点正在选举新 Leader…',
      stopped: '{node} 于 {at} 被停止；其余节点正在选举新 Leader…',
      paused: '{node} 于 {at} 被暂停；其余节点正在选举新 Leader…',
      crashed: '{node} 于 {at} 崩溃；其余节点正在选举新 Leader…',
      'cut-off': '{node} 于 {at} 被隔离；其余节点正在选举新 Leader…',
      unknown: '{node} 自 {at} 起不再是 Leader；其余节点正在选举新 Leader…',
    },
    noLeader: '没有 Leader，写入被拒绝',
    leads: '{leader} 是 Leader（任期 {term}）',
    asking: '正在查询节点…',
    silent: '{n} 个节点在运行但无响应，请查看日志。',
    waiting: '正在等待选举…',
    fallen: '没有节点在运行。选中一个节点可查看原因。',
    withoutData: '没有节点在运行，且 {nodes} 的数据已丢失。',
    starting: '正在启动…',
    asleep: '所有节点均已停止，数据仍保留。',
  },

  quorum: {
    held: '{up}/{voters} 在线，还能容忍 {spare} 个故障',
    edge: '{up}/{voters} 在线，再有一个故障就会失去多数派',
    mayLose: '至少 {up}/{voters} 在线，再有一个故障可能失去多数派',
    single: '无容错能力',
    lost: '{up}/{voters} 在线，需要 {needed} 个：请再启动或恢复运行 {missing} 个节点',
    mayLack: '至少 {up}/{voters} 在线，需要 {needed} 个：最多还需启动或恢复运行 {missing} 个节点',
    data: '{up}/{voters} 在线，需要 {needed} 个：数据可用的节点太少',
    links: '多数派需要 {needed}/{voters}：请修复链路，并再启动或恢复运行 {n} 个节点',
    tooFew: '{up}/{voters} 在线，需要 {needed} 个：Quorate 中的节点不足多数派',
    none: '没有投票成员在处理请求',
    leaderless: '{up}/{voters} 在线，只要能及时互通即可选出 Leader',
    stalled: '{nodes} 已停滞，不计入在内',
    notJoined: '{nodes} 尚未完成加入，启动后即可继续',
    moved: '其他节点还不知道 {node} 的新端口。如果它们找不到它，请将其客户端端口改回 {port}',
    assumed: '成员列表需要认证才能查看，因此只统计 Quorate 自己的节点',
    untold: '另有 {n} 个成员在 Quorate 之外运行，或未运行',
    learnersOutside: '{n} 个 Learner 在 Quorate 之外运行，或未运行',
  },

  apart: {
    held: '{up}/{voters} 互通，还能容忍 {spare} 个故障',
    edge: '{up}/{voters} 互通，再有一个故障就会失去多数派',
    lost: '最大的分区只有 {up}/{voters}，多数派需要 {needed} 个：请修复链路',
  },

  action: {
    start: '启动',
    stop: '停止',
    kill: '杀死',
    pause: '暂停',
    resume: '恢复运行',
    restart: '重启',
    log: '打开日志',
    terminal: '打开终端',
    folder: '打开文件夹',
  },

  actionOn: {
    start: '启动 {node}',
    stop: '停止 {node}',
    kill: '杀死 {node}',
    pause: '暂停 {node}',
    resume: '恢复运行 {node}',
    restart: '重启 {node}',
  },

  faults,

  data: {
    entry: '破坏数据…',
    title: '{node} 的数据',
    text: '模拟磁盘丢失或错误的还原，看看 etcd 如何应对。',
    keepCopy: '立即复制数据。在成员或其端口变更之前，随时可以回退到此副本。',
    keepCopyNow: '复制',
    noCopy: '用旧副本启动，模拟错误的还原。请先复制数据。',
    useCopy:
      '杀死 {node} 并用 {at} 的副本启动，模拟错误的还原。Follower 如果缺少自己确认过的日志条目，会报错退出。如果随后选出 Leader 的节点都没有之后的写入，这些写入就会丢失。Learner 不计入在内。',
    useCopyLast: '杀死 {node} 并用 {at} 的副本启动。其他节点都没有这些数据，之后的写入将全部丢失。',
    useCopyNow: '回退',
    failDisk: '让 {node} 的磁盘拒绝所有写入。集群下次写入时，etcd 会退出。（模拟慢磁盘需要 root 权限。）',
    failDiskNow: '模拟磁盘故障',
    diskFails: '{node} 的磁盘已进入故障状态',
    diskFailsUntil: '集群下次写入时，{node} 会退出。重新启动后，磁盘即恢复正常。',
    lose: '杀死 {node} 并删除其数据，模拟磁盘损毁。只要其余节点构成多数派，即可用“替换…”恢复它。',
    loseQuorum:
      '杀死 {node} 并删除其数据，模拟磁盘损毁。届时多数投票成员都将失去数据，剩余节点上没有的写入即使已确认也会丢失。',
    loseLast:
      '杀死 {node} 并删除其数据，模拟磁盘损毁。其他节点都没有这些数据，除非有副本或快照，否则所有键都会丢失。',
    loseNow: '删除数据',
  },

  members,

  failed: {
    disturb: '无法干扰链路',
    heal: '无法修复链路',
    create: '无法创建集群',
    start: '无法启动集群',
    stop: '无法停止集群',
    keepRunning: '未能更改“保持运行”',
    share: '未能更改“允许其他用户和容器连接”',
    startRest: '部分节点无法启动',
  },
  failedOn: {
    start: '无法启动 {node}',
    stop: '无法停止 {node}',
    kill: '无法杀死 {node}',
    pause: '无法暂停 {node}',
    resume: '无法让 {node} 恢复运行',
    restart: '无法重启 {node}',
    promote: '无法提升 {node}',
    lead: '无法将 {node} 设为 Leader',
  },

  actionHint: {
    start: '用现有数据启动进程',
    stop: 'SIGTERM：正常关闭',
    kill: 'SIGKILL：模拟崩溃',
    pause: 'SIGSTOP：模拟机器卡死',
    resume: 'SIGCONT：从暂停处继续运行',
    restart: '先发送 SIGTERM，再重新启动',
  },

  detail: {
    diskFails: '磁盘拒绝所有写入',
    lastLines: '最后几行日志',
    what: {
      stopped: '节点已停止，数据仍保留。',
      restartCutShort: 'Quorate 在重启此节点时崩溃或被杀死，因此节点仍处于停止状态。数据仍保留。',
      stoppedDataGone: '节点已停止。数据缺失，无法启动。',
      joining: '它正以新成员的身份加入集群，并从其他节点同步数据。',
      notJoined: '节点已停止，尚未完成加入。',
      starting: '进程于 {at} 启动，尚未提供服务。',
      up: '自 {at} 起在线。',
      unhealthy: '进程在运行，但成员未正常提供服务。',
      paused: '自 {at} 起暂停，恢复运行前不会响应或投票。',
      stopping: '正在关闭。4 秒后仍未退出则会被杀死；Leader 需要交接，时限更长。',
      exited: {
        itself: '它于 {at} 自行退出，退出码为 {code}。',
        unseen: '它已退出（发现于 {at}）。它由此前运行的 Quorate 启动，因此退出码未知。',
        missed: '它已退出，Quorate 没有退出时间的记录。',
        'given-up': 'Quorate 于 {at} 停止了它，否则它会一直等下去。',
      },
      dataGone: '它于 {at} 结束（{signal}）。数据缺失，无法启动。',
      killed: '你于 {at} 杀死了它（SIGKILL）。数据保持崩溃时的状态。',
      crashed: '它被 Quorate 之外的程序用 {signal} 结束（发现于 {at}）。',
      failed: '它于 {at} 启动失败。',
    },
    next: {
      stopped: '启动即可恢复。',
      notJoined: '请在其他节点在线时启动它，它会从这些节点同步数据。',
      killed: '启动后，它会重放日志并追上其他节点。',
      crashed: '启动后，它会重放日志并追上其他节点。',
      dataGone: '如果其余节点构成多数派，可在它的菜单中选择“替换…”；否则请通过集群菜单恢复或还原。',
      dataGoneAlone: '请在集群菜单中选择“还原快照…”，其中也会列出磁盘上残留的数据库。',
      exited: '请重新启动。如果再次退出，请查看最后几行日志。',
      paused: '恢复运行后，它会跟随 Leader 并追上进度。',
    },
  },

  trouble,

  ...dialogs,
  ...upgrade,

  stopped: {
    title: '{name} 已停止',
    text: '数据仍保留，启动后即可读写。',
    dataGone: '所有节点的数据都已缺失或损坏。请在“集群”中还原快照或磁盘上残留的数据库。',
  },
  allPaused: {
    what: '{nodes} 已暂停，没有节点响应。',
    next: '恢复运行后实时视图会继续更新，失败的操作不会重试。',
  },

  command: {
    start: '启动集群',
    stop: '停止集群',
    killLeader: '杀死 Leader',
    resumeAll: '让暂停的节点恢复运行',
    startRest: '启动已停止的节点',
    rename: '重命名集群…',
    duplicate: '创建集群副本…',
    etcd: '升级或降级集群的 etcd…',
    tuning: '编辑集群设置…',
    addNode: '为集群添加节点…',
    recover: '从单个节点恢复集群…',
    restore: '将快照还原到集群…',
    split: '对集群分区…',
    links: '干扰链路…',
    signIn: '登录集群…',
    onNode: '{node}：{action}',
    remove: '删除集群…',
  },
} satisfies Translation<typeof en>;
