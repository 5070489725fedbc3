import type { Translation } from '@shared/language';
import type en from '../../en/local/troubles';

export default {
  'port-taken': {
    what: '所需的端口被其他程序占用。',
    next: '请停止该程序，再启动节点。',
  },
  'data-folder-in-use': {
    what: '另一个 etcd 进程正在使用它的数据目录。',
    next: '请结束该进程，再启动节点。',
  },
  'data-corrupt': {
    what: '数据目录已损坏，etcd 无法读取。',
    next: '请在它的菜单中选择“替换…”，让它重新加入并从其他节点同步数据。如果其他节点不足多数派，请在集群菜单中选择“从单个节点恢复…”。',
    nextAlone:
      '请在集群菜单中选择“还原快照…”，其中也会列出此节点的数据库，它可能仍然完好。也可以移走该目录，换上它的备份。',
  },
  'data-refused': {
    what: '系统不允许 etcd 使用它的某个文件。',
    next: '请确认其文件夹中的文件归当前用户所有且可写，再启动节点。',
  },
  'memory-refused': {
    what: 'etcd 无法将数据库映射到内存。它申请的内存与配额一样大。',
    next: '请在集群菜单的“编辑设置…”中调小配额，或者释放内存、提高内存上限。',
  },
  'data-older': {
    what: '它的数据比它向其他节点确认过的更旧：当前的文件夹是一份旧副本。',
    next: '如果还有较新的文件夹，请放回。否则请在它的菜单中选择“替换…”，让它重新加入并从其他节点同步数据。如果其他节点不足多数派，请在集群菜单中选择“从单个节点恢复…”。',
  },
  'data-gone': {
    what: '它的数据目录或其中一部分在运行期间被删除或替换，进程结束时数据可能丢失。',
    next: '如果需要这些数据，请在它结束前保存快照：etcdctl snapshot save FILE。然后在它的菜单中选择“替换…”。如果其他节点不足多数派，请改为从其中一个节点恢复，或还原该快照。',
    nextAlone:
      '如果需要这些数据，请在它结束前保存快照：etcdctl snapshot save FILE。然后在集群菜单中选择“还原快照…”：节点结束后，没有快照可能无法再启动。',
  },
  'binary-missing': {
    what: '它使用的 etcd 程序已不存在。',
    next: '请将其放回，或在集群菜单的“升级 etcd…”中另选一个。',
  },
  'binary-too-old': {
    what: 'etcd 程序太旧，不支持这些数据或参数。',
    next: '请在集群菜单的“升级 etcd…”中选择较新的版本。',
  },
  'disk-full': {
    what: '磁盘已满，etcd 无法写入。',
    next: '请释放空间，再启动节点。',
  },
  'disk-failed': {
    what: '磁盘拒绝写入，etcd 因此退出：它从不确认未能保存的数据。',
    next: '请检查磁盘，再启动节点。如果是在 Quorate 中模拟的磁盘故障，启动后即恢复正常。',
  },
  'flag-unknown': {
    what: 'etcd 拒绝了某项设置或额外参数：此版本不支持它，或取值有误。',
    next: '请在集群菜单的“编辑设置…”中更正或移除。',
  },
  'already-bootstrapped': {
    what: '集群中有此成员，但它的数据已丢失：数据目录中没有预写日志（member/wal）。',
    next: '请放回数据。如果无法找回，请在它的菜单中选择“替换…”，让它重新加入并从其他节点同步数据。',
  },
  'removed-from-cluster': {
    what: '此成员已从集群中移除。',
    next: '它无法用现有数据重新加入。要恢复它，请在它的菜单中选择“替换…”。如果已用 etcdctl 重新添加，请在“破坏数据…”中删除其数据，再启动它。',
  },
  'version-mismatch': {
    what: '它的 etcd 版本与集群或数据不匹配。',
    next: '请停止集群，再在集群菜单的“升级 etcd…”中选择写入这些数据的 etcd。',
  },
  'v2-keys': {
    what: '数据中含有旧版 v2 API 的键，etcd 3.6 及更高版本因此无法启动。',
    next: '请在集群菜单的“升级 etcd…”中回退到 etcd 3.5。若要舍弃 v2 键并升级，请先用 3.5 保存快照再还原：快照只包含 v3 键。',
  },
  'members-unreadable': {
    what: 'etcd 无法重放日志中的成员变更。在 3.6 中，更改 --max-learners，或某个成员使用了其他成员以前的 Peer 端口，都可能导致此问题。',
    next: '如果改过该参数，请改回。否则请在集群菜单中选择“还原快照…”，并选用索引最高的节点数据库。',
  },
  'downgrade-enabled': {
    what: '启用了到 3.4 的降级时，etcd 3.5 无法启动。',
    next: '请停止集群，通过菜单中的“升级 etcd…”改用 etcd 3.6 启动，再打开终端输入 etcdctl downgrade cancel。',
  },
  'relay-port-taken': {
    what: '它的某个端口被其他程序占用，客户端或其他节点无法访问它。',
    next: '请结束该程序，Quorate 会自动收回端口。',
  },
  'no-answer': {
    what: '进程在运行，但无响应。',
    next: '它可能负载过高或仍在启动。请检查日志和改过的设置，如果持续无响应，请重启它。如果其他节点已回滚到旧数据，它将无法追上，此时请选择“替换…”，仅存于此节点的写入会被丢弃。',
  },
  stalled: {
    what: '它有响应，但已有数秒未收到 Leader 的消息，不计入多数派。',
    next: '它可能被隔离，或仍在接收快照。如果其他节点已回滚到旧数据，它将无法追上，此时请选择“替换…”，仅存于此节点的写入会被丢弃。',
  },
  'no-leader': {
    what: '它找不到 Leader，无法写入，也无法可靠地读取。',
    next: '只要多数派在线，节点就会自行选出 Leader。请启动离线的节点或让其恢复运行，并修复切断的链路。如果没有这些问题，节点可能仍在启动，请查看日志。',
  },
  'alarm-nospace': {
    what: '数据库已达配额，集群拒绝写入（NOSPACE 告警）。',
    next: '如果空间仍然不足，请释放空间或调大配额，然后解除告警：etcdctl alarm disarm',
  },
  'alarm-corrupt': {
    what: '各成员的数据不一致（CORRUPT 告警）：集群拒绝写入，读取可能返回错误的数据。',
    next: '请按告警横幅中的步骤处理。数据有误的可能是其他成员，也可能是已移除的成员。',
  },
  other: { what: 'etcd 报错退出。', next: '原因见最后几行日志。' },
} satisfies Translation<typeof en>;
