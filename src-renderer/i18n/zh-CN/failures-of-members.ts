import type { Translation } from '@shared/language';
import type en from '../en/failures-of-members';

export default {
  DRILL_NO_TARGET: {
    what: '演练进行到这一步时，没有符合“{target}”的节点。',
    next: '如果期间有节点被停止，请重新演练；否则请修改此步骤，或增加节点。',
  },
  DRILL_NOT_READY: {
    what: '集群“{name}”未能在一分钟内就绪。',
    next: '请查看日志，然后关闭演练并重新运行。',
  },
  DRILL_FILL_LIMIT: {
    what: '数据库尚未写满，而演练最多只写入 {mib} MiB。',
    next: '请调低演练的配额，或减少写满数据库的次数。',
  },
  PREFIX_TOO_LARGE: {
    what: '此视图中每个前缀最多显示 {keys} 个键或 {kib} KiB，且键名不能超过 {keyKib} KiB。',
    next: '请打开更长的前缀，或在“键值”中浏览和编辑。',
  },
  SCHEMA_TOO_COMPLEX: {
    what: 'Schema 过于复杂，无法校验这些配置，因此未保存。',
    next: '请简化或移除 Schema。',
  },
  SCHEMA_UNUSABLE: {
    what: 'Schema 无法使用，因此未保存：{detail}',
    next: '请修正或移除 Schema。',
  },
  REGEX_INVALID: {
    what: '正则表达式无效：{detail}。',
    next: '请修正，或选择“包含”按原文搜索。',
  },
  REGEX_TOO_SLOW: {
    what: '匹配耗时过长，已在 {seconds} 秒后停止。',
    next: '请避免 (a+)+ 这样的嵌套重复，并去掉开头的 .*。',
  },
  SCAN_COMPACTED: {
    what: 'Quorate 正在读取的修订版本已被集群压缩。',
    next: '请重试。如果再次出现，请选择更长的前缀。',
  },
  HISTORY_UNSTEADY: {
    what: '集群的历史不断变化，无法列出键。',
    next: '请检查负载均衡器是否指向了多个集群。Quorate 会继续尝试。',
  },
  TOO_MANY_BOOKMARKS: {
    what: '每个连接最多有 {limit} 个书签和已保存的搜索。',
    next: '请移除不再需要的项。',
  },
  NO_CLIENT: {
    what: '实验场中目前没有客户端能执行此操作。',
    next: '请启动、恢复或重连一个客户端后重试。',
  },
  TOO_MANY_CLIENTS: {
    what: '实验场最多有 {limit} 个客户端。',
    next: '请先停止并移除一个。',
  },
  VIEW_ONLY: { what: '此链接仅供观看。', next: '请让演示者来操作。' },
  NODE_NOT_RUNNING: {
    what: '节点 {node} 未运行。',
    next: '请先启动该节点。',
  },
  DISK_FAULT_IMPOSSIBLE: {
    what: '无法在本机模拟磁盘故障。',
    next: '此功能需要 Linux 和 util-linux 中的 prlimit。可用“删除数据”模拟磁盘丢失。',
  },
  NODE_NOT_ENDED: {
    what: '节点 {node} 已被杀死，但进程 {pid} 仍然存在。',
    next: '它的磁盘可能卡住了。请等磁盘恢复响应后重试。数据未被改动。',
  },
  NODE_DATA_IN_USE: {
    what: '节点 {node} 的数据正被其他程序使用（进程 {pid}）：{path}。',
    next: '请结束该进程后重试。两个 etcd 进程共用一个数据目录会损坏数据。',
  },
  CLUSTER_COPY_RUNS: {
    what: '此集群的一个副本正从其他文件夹运行（进程 {pid}）。',
    next: '请先停止该副本。两者 ID 相同，会互相损坏数据。',
  },
  NODE_DATA_OF_OTHER: {
    what: '节点 {node} 的文件夹中是 {other} 的数据：{path}。启动它会损坏集群。',
    next: '请放回各节点自己的数据。如果 {node} 的数据已丢失，请移走此文件夹再启动节点，然后按提示替换。',
  },
  NODE_DATA_OF_OTHER_CLUSTER: {
    what: '节点 {node} 的数据属于另一个集群：{path}。',
    next: '请放回该节点自己的数据后启动，或在其菜单中选择“替换…”。',
  },
  NODE_DATA_MIXED: {
    what: '{node} 和 {other} 的数据来自不同的集群，可能分别是还原前后的数据。两者都可能有较新的键。',
    next: '请停止集群，选择“从单个节点恢复…”，并选中要保留其数据的节点。所有旧数据都会保留。',
  },
  NODE_DATA_GONE: {
    what: '节点 {node} 的数据已丢失：{path} 不存在或为空。',
    next: '请放回数据（磁盘是否已挂载？），或在集群菜单中选择“还原快照…”。如果既没有快照也没有残留的数据库，键将无法找回，请删除集群或创建副本。',
    nextFew:
      '有数据的成员不足以构成多数派。请放回数据（磁盘是否已挂载？），或在集群菜单中选择“从单个节点恢复…”。',
    nextQuorum: '请放回数据（磁盘是否已挂载？），或在节点菜单中选择“替换…”，从其他节点同步数据。',
  },
  RESTARTS_HALTED: {
    what: '{node} 重启后未能就绪，因此没有重启其余节点。',
    next: '请选中 {node} 查看原因，待它恢复后再重启其他节点。',
  },
  NODE_NOT_JOINED: {
    what: '没有其他在线且知道 Leader 的投票成员，无法变更 {node} 的成员身份。',
    next: '请启动或恢复其他节点后重试。如果无法构成多数派，请在集群菜单中选择“从单个节点恢复…”。',
  },
  JOIN_UNCONFIRMED: {
    what: '集群未确认已添加 {node}，此操作稍后仍可能生效。',
    next: '待集群有 Leader 后，请启动 {node} 完成加入，或将它移除。',
  },
  REMOVAL_UNCONFIRMED: {
    what: '集群未确认已移除 {node}，此操作稍后仍可能生效。未删除任何数据。',
    next: '请在集群有 Leader 后重试。如需找回已移除的 {node}，请在其菜单中选择“替换…”。',
  },
  NODE_STILL_MOVING: {
    what: '各成员还不知道 {node} 的新端口。此时再更改其他节点的端口，可能导致成员永久失联。',
    next: '请启动集群，待 {node} 就绪后重试。如果它是 Learner 且已就绪，请选择“替换…”。如果多数节点无法启动，请释放它们的端口，或选择“从单个节点恢复…”。',
  },
  PEER_PORT_USED_BEFORE: {
    what: '端口 {port} 曾是 {node} 的 Peer 端口。如果其他成员使用它，etcd 3.6 之后可能无法启动。',
    next: '请选择其他端口。',
  },
  MEMBERS_NEED_USER: {
    what: '集群已启用认证，只有 root 用户能变更成员。',
    next: '请以 root 登录后重试。',
  },
  RECOVERY_NOT_NEEDED: {
    what: '集群已重新形成多数派，因此未作任何更改。',
    next: '恢复可能丢失已确认的写入。如果仍要恢复，请先停止集群。',
  },
  RECOVERY_UNDONE: {
    what: '{node} 无法用这份数据启动。所有节点均已停止，并换回了原来的数据。',
    next: '请查看 {node} 的日志。可换一个节点或快照重试，或按原样启动集群。如果预写日志（WAL）已损坏，“还原快照…”可以只使用该节点的数据库。',
  },
  RECOVERED_ALONE: {
    what: '{node} 已在运行新集群，但由于启用了认证，其他节点无法加入。',
    next: '请以 root 登录后启动集群，让其他节点加入。',
  },
  RECOVERED_IN_PART: {
    what: '{node} 已有新集群的数据，但部分节点未能加入。',
    next: '请在“集群”中点击“启动已停止的节点”。',
  },
  NODE_NO_DATA_YET: {
    what: '{node} 尚未加入集群，因此没有数据。',
    next: '请选择其他节点，或启动集群让 {node} 加入。',
  },
  RECOVERY_STOPPED: {
    what: '{node} 已有新集群的数据，但集群在所有节点加入之前被停止。',
    next: '启动集群后，其余节点会自动加入。',
  },
  REPLACED_IN_PART: {
    what: '{node} 已被移除且数据已删除，但未能重新加入。{because}',
    next: '其他节点仍保有全部键。请启动 {node} 重试。',
  },
  ONLY_VOTER: {
    what: '{node} 是唯一的投票成员，不能退出集群。',
    next: '请先在某个 Learner 的菜单中选择“提升为投票成员”。如果 {node} 已无法找回，请在集群菜单中选择“从单个节点恢复…”。',
  },
  LAST_COPY: {
    what: '其他投票节点的数据已丢失，必须保留 {node} 的数据。未作任何更改。',
    next: '请趁集群仍在运行时保存快照，然后还原该快照，或在集群菜单中选择“从单个节点恢复…”。',
  },
  QUORUM_NEEDS_NODE: {
    what: '集群离不开 {node}：多数派需要 {needed} 个健康的投票成员，少了它只剩 {left} 个。',
    next: '请先启动、恢复或移除离线的节点，并修复链路。如果多数节点已无法找回，请停止集群并选择“从单个节点恢复…”。',
  },
  NODE_PORT_TAKEN: {
    what: '节点 {node} 的端口 {port} 被其他程序占用。',
    byProcess: '节点 {node} 的端口 {port} 被其他程序占用（进程 {pid}）。',
    byCluster: '节点 {node} 的端口 {port} 同时属于集群“{by}”。',
    next: '请结束该程序，或对节点使用“更改端口…”，然后重新启动。',
    nextCluster: '请先停止那个集群。如需同时运行，请对它的每个节点使用“更改端口…”。',
  },
  MEMBERS_NOT_CONNECTED: {
    what: '成员之间保持连接满 5 秒后，etcd 才允许变更成员。',
    next: '请启动或移除离线的节点，并修复链路，然后重试。',
  },
  MEMBER_ELSEWHERE_AWAY: {
    what: '已连接的成员太少，etcd 拒绝变更成员。位于 {url} 的成员 {member} 未连接，且不由 Quorate 运行。',
    next: '请在它所在的机器上启动它，或用“etcdctl member remove {member}”将其移除，然后重试。',
  },
  DOWNGRADE_ENABLED: {
    what: '集群正在降级到 etcd {target}，更高版本的节点无法加入。',
    next: '请通过“升级 etcd…”完成降级，或在终端中运行“etcdctl downgrade cancel”，然后重试。',
  },
  TOO_MANY_LEARNERS: {
    what: '集群的 Learner 数量已达上限（--max-learners，默认为 1）。',
    next: '请提升或移除现有的 Learner。如果它不在节点列表中，请使用“etcdctl member list”和“etcdctl member remove ID”。',
  },
  VOTER_JOINS_FIRST: {
    what: '如果 {node} 现在加入，{voter} 将无法加入：节点都先以 Learner 身份加入，而名额只剩一个。',
    next: '请先启动 {voter} 或将它从集群中移除，再启动 {node}。',
  },
  LEARNER_LIMIT_TOO_LOW: {
    what: '算上正在加入的节点和 Raft 日志中以前的 Learner，此集群的 Learner 上限至少应为 {learners}。',
    next: '请停止集群，在“编辑设置…”中添加额外参数 --max-learners={learners}。',
  },
  LEARNER_BEHIND: {
    what: 'Learner 还没有追上 Leader。',
    next: '请稍后再提升。',
  },
  MEMBER_NOT_FOUND: {
    what: '集群中没有成员 {member}。',
    next: '它可能已被移除。请在“集群”中查看成员。',
  },
  NO_VOTER_ANSWERS: {
    what: '没有端点指向知道 Leader 的投票成员，因此未作任何更改。',
    next: '请在集群有 Leader 后重试，或添加投票成员的端点。',
  },
  LEADER_NOT_ASKED: {
    what: '只有 Leader 能发起转移，而此连接无法访问 {member}。',
    next: '请在“集群”中选择“添加其端点…”，然后重试。',
  },
  QUORUM_NEEDS_MEMBER: {
    what: '集群离不开 {member}：多数派需要 {needed} 个投票成员，少了它只有 {left} 个在线。',
    next: '请先修复或移除离线的成员，或提升一个 Learner。',
  },
  PEER_URL_TAKEN: {
    what: '{url} 已是 {member} 的 Peer URL。',
    next: '请换一个 URL。如需替换该成员，请先将它移除。',
  },
  LEARNER_CANNOT_MOVE: {
    what: '此变更后，etcd {version} 会把没有投票权的 {member} 误列为投票成员。',
    next: '请先提升它，或将它移除后用新 URL 重新添加。',
  },
  LEARNER: {
    what: '{endpoint} 是 Learner，在提升之前只响应少数请求。',
    next: '请启动投票成员，或将任一投票成员的端点添加到此连接。',
  },
  NODE_UNPROTECTED: {
    what: '{node} 由旧版 Quorate 启动，因此无法对该集群注入链路故障。',
    next: '请逐个重启节点，数据不会丢失。',
  },
  RELAY_FAILED: {
    what: '未能启动 {node}，因为为它监听端口的进程启动失败（{detail}）。',
    next: '请确认集群文件夹可写且内存充足，然后重试。',
  },
  COPY_OTHER_VERSION: {
    what: '{node} 的副本由 etcd {written} 写入，etcd {version} 无法用它启动。',
    next: '未作任何更改。请重新创建副本，以便日后回退。',
  },
  ETCD_UPDATE_TOO_EARLY: {
    what: '至少有一个节点还未保存过任何写入。etcd 的一个缺陷会导致升级后丢失成员。',
    next: '请用 etcd {written} 同时运行所有节点，写入任意一个键后停止集群，再更改为 {version}。',
  },
  ETCD_NO_DOWNGRADE: {
    what: 'etcd 不支持从 {from} 降级到 {to}。',
    next: '每次只能降低一个次版本，最低到 3.5。也可以将键导出到新集群。',
  },
  ETCD_CHANGE_UNFINISHED: {
    what: '{name} 从 etcd {from} 到 {to} 的版本更改尚未完成。',
    next: '请先完成或回退。如果都不行，请停止集群，通过“升级 etcd…”为所有节点选择同一个 etcd。',
  },
  ETCD_CHANGE_NEEDS_NODE: {
    what: '{node} 已离线或仍在加入，此时重启其他节点可能失去多数派。',
    next: '请启动、恢复或替换 {node}。也可以停止集群，一次更改所有节点的版本。',
  },
  ETCD_CHANGE_HALTED: {
    what: '{node} 未能以 etcd {version} 启动，因此没有更改其余节点。',
    next: '它也无法以 etcd {before} 运行，原因见其日志。',
    nextBack: '它已换回 etcd {before} 运行，失败原因见其日志。',
  },
  ETCD_CHANGE_NOT_BACKED_UP: {
    what: '备份已取消，因此没有更改任何节点。',
    next: '请重试，也可以选择不备份。',
  },
  DOWNGRADE_STALLED: {
    what: '降级已启用，但部分节点尚未将数据转换为 etcd {version} 的格式。没有重启任何节点。',
    next: '原因见它们的日志。请再次尝试完成降级，或回退。',
  },
  KEPT_DATA_NEEDED: {
    what: '{name} 的还原或恢复尚未完成，可能仍需要这份数据。',
    next: '请启动集群后重试。',
  },
  ETCD_UPDATE_UNFINISHED: {
    what: '升级到 etcd {written} 尚未完成：至少有一个节点的数据仍来自 etcd {older}。',
    next: '请用 etcd {written} 同时运行所有节点十秒，并替换无法启动的节点，再更改为 {version}。',
  },
} satisfies Translation<typeof en>;
