import type { Translation } from '@shared/language';
import type en from '../en/failures';
import access from './failures-of-access';
import changes from './failures-of-changes';
import clusterFiles from './failures-of-cluster-files';
import files from './failures-of-files';
import formats from './failures-of-formats';
import history from './failures-of-history';
import leases from './failures-of-leases';
import members from './failures-of-members';
import routes from './failures-of-routes';
import users from './failures-of-users';
import storage from './failures-of-storage';
import backups from './failures-of-backups';
import snapshots from './failures-of-snapshots';
import sources from './failures-of-sources';

export default {
  BAD_INPUT: {
    what: '“{field}”的值无效：{reason}。',
    whole: '请求无效：{reason}。',
    next: '请更正后重试。',
  },
  NOT_FOUND: {
    cluster: '此集群已不存在。',
    node: '节点“{name}”已不存在。',
    copy: '节点“{name}”没有可回退的副本。',
    etcd: 'etcd“{name}”已不存在。',
    list: '此列表已不存在。',
    connection: '此连接已不存在。',
    terminal: '此终端已不存在。',
    watch: '此 Watch 已不存在。',
    recording: '此录制文件已不存在。',
    job: '此任务已不存在。',
    next: '它可能已在其他窗口中被删除。',
  },
  NAME_TAKEN: {
    what: '名称“{name}”已被使用。',
    next: '请换一个名称。',
  },
  CLIENT_GONE: {
    what: '此客户端的进程已结束，或无法找到。',
    next: '请选择一个已连接的客户端。',
  },
  NAME_MISMATCH: {
    what: '输入的名称“{typed}”与“{expected}”不符。未删除任何内容。',
    next: '请按显示的名称原样输入。',
  },
  BUSY: {
    what: '“{name}”正忙：{action}。',
    next: '请等待完成后重试。',
  },
  UNSUPPORTED_HERE: {
    what: '此系统（{platform}）无法{action}。',
    nextPause: '请改为停止或杀死节点，对集群的其余部分来说效果基本相同。',
    nextDownload: '请自行编译或获取 etcd，再到“设置 > etcd”中指定路径。',
    nextPackage: '请在“设置 > etcd”中下载，或指定已有 etcd 的路径。',
    nextFolder: '请改为复制文件夹路径。',
    nextFile: '请改为输入文件路径。',
  },
  ELECTION_TIMEOUT_TOO_SHORT: {
    what: '选举超时 {electionMs} 毫秒太短：etcd 要求它至少是心跳间隔（{heartbeatMs} 毫秒）的五倍。',
    next: '请设为 {minimumMs} 毫秒或以上，或缩短心跳间隔。',
  },
  FLAG_REFUSED: {
    what: '参数 {flag} 由 Quorate 自行设置，或会导致 Quorate 无法管理节点。',
    'not-a-flag': '“{flag}”不是参数。',
    'hides-raft': '使用 {flag} 后 etcd 不会记录选举日志，Quorate 将无法显示选举。',
    'one-port': '使用 {flag} 会让所有节点争用同一个端口。每个节点已在其端点上提供 /metrics。',
    next: '请从额外参数中移除它。自定义参数的格式为 --name=value。',
  },
  PORT_TAKEN: {
    what: '端口 {port} 被其他程序占用。',
    byCluster: '端口 {port} 属于集群“{by}”。',
    next: '请选择其他端口。',
  },
  NO_FREE_PORTS: {
    what: '从 {first} 起没有 {count} 个连续的空闲端口。',
    next: '请换一个起始端口，或停止占用这些端口的程序。',
  },
  ETCD_MISSING: {
    what: '本机还没有 etcd。',
    versioned: '本机没有 etcd {version}。',
    next: '请在“设置 > etcd”中下载，或指定已有 etcd 的路径。',
  },
  ETCD_REPLACED: {
    what: '{path} 处的 etcd 已从 {chosen} 变为 {version}。其他版本可能不可逆地改变数据。',
    next: '请停止集群，在其菜单中选择“升级 etcd…”，确认此版本或另选一个。',
  },
  ETCD_GONE: {
    what: 'etcd {version} 已不在 {path}。',
    next: '请将它放回原处，或在集群菜单的“升级 etcd…”中另选一个。',
  },
  ETCD_DOWNGRADE: {
    what: '此集群的数据由 etcd {written} 写入，etcd {version} 无法读取。',
    next: '请选择 {written}、其后续补丁版本或更高版本。',
    nextDown: '请选择 {written} 或其后续补丁版本。如需降级，请先用它启动集群，再在运行时选择 {version}。',
  },
  ETCD_STEPWISE: {
    what: '此集群的数据来自 etcd {written}，无法一步升级到 {version}。',
    next: '请先依次用 {first} 运行集群，每次都等到所有节点就绪。用 etcdctl 添加的成员需自行升级或移除；如有降级，请用“etcdctl downgrade cancel”取消。然后再更改为 {version}。',
  },
  CLUSTER_RUNNING: {
    what: '集群“{name}”正在运行。',
    next: '请先停止它的所有节点。',
  },
  ETCD_UNUSABLE: {
    what: '无法使用 {path} 处的 etcd：{reason}。',
    next: '请检查该文件，或在设置或集群菜单中另选一个 etcd。',
  },
  ETCD_TOO_OLD: {
    what: 'etcd {version} 版本过低：Quorate 需要 {minimum} 或更高版本。',
    next: '请在“设置 > etcd”中下载新版本。已有集群请选择“升级 etcd…”。',
  },
  ETCD_IN_USE: {
    what: 'etcd {version} 正被 {clusters} 使用。',
    next: '请先更改这些集群的版本并启动一次，或删除这些集群。',
  },
  VERSION_INVALID: {
    what: '“{version}”不是 etcd 的版本号。',
    next: '请输入形如 3.6.14 的版本号。',
  },
  RELEASE_NOT_FOUND: {
    what: '没有适用于此系统的 {version} 版本（{archive}）。',
    next: '请在 etcd 的发布页面核对版本后重试。',
  },
  DOWNLOAD_FAILED: {
    what: '从 {url} 下载失败：{reason}。',
    next: '请检查网络后重试。不完整的文件已删除。',
  },
  CHECKSUM_MISMATCH: {
    what: '{archive} 的 SHA-256 与官方发布的不符。该文件未被运行，现已删除。',
    next: '请重试。如果再次出现，说明镜像或代理改动了文件。',
  },
  CHECKSUM_UNKNOWN: {
    what: '无法获取 {archive} 的校验和，因此未采用该文件。',
    next: '请稍后重试，或选择提供了校验和的版本。',
  },
  ARCHIVE_UNUSABLE: {
    what: '无法使用压缩包 {archive}：{reason}。',
    next: '请重试，或选择其他版本。未保留其中任何内容。',
  },
  WRONG_ARCHITECTURE: {
    what: '{path} 处的程序适用于 {found}，而本机需要 {wanted}。',
    next: '请在“设置 > etcd”中下载适用于本机的版本。已有集群请选择“升级 etcd…”。',
  },
  PACKAGE_FAILED: {
    what: '无法安装软件包：{reason}。',
    next: '请在终端中运行此命令查看详情：{command}',
  },
  ...members,
  ...files,
  ...changes,
  ...sources,
  ...clusterFiles,
  ...formats,
  ...history,
  ...snapshots,
  ...backups,
  ...storage,
  ...users,
  ...routes,
  ENDPOINT_UNREACHABLE: {
    what: '无法连接 {endpoint}：{reason}。',
    notRunning: '{endpoint} 未运行。',
    next: '请确认该成员正在运行，否则请查看它的日志。',
    nextSlow: '该成员可能已离线，或网络较慢。如果持续如此，请检查这两项。',
    nextNotFound: '请检查主机名的拼写和本机的 DNS。',
    nextNotRunning: '启动节点后即可查看状态。',
  },
  CONNECTION_CLOSED: {
    what: '连接设置已更改，Quorate 在 {endpoint} 响应之前关闭了连接。',
    next: '再次操作前，请先确认当前的数据。',
  },
  DEADLINE_EXCEEDED: {
    what: '{endpoint} 未在 {afterMs} 毫秒内响应。',
    next: '该成员可能已暂停、过载或没有 Leader。实时视图会自动重试，操作不会。',
  },
  ETCD_ERROR: {
    what: '{endpoint} 返回了错误：{message}（{code}）。',
    bare: '{endpoint} 返回了错误，但未说明原因（{code}）。',
    next: '该成员的日志中可能有更多信息。',
  },
  NO_ENDPOINT: {
    what: '所有端点均不可用：{endpoints}。{because}',
    none: '此集群没有正在运行的节点。',
    nextNone: '请启动集群后重试。',
    next: '请确认集群正在运行、未被暂停，且地址正确。实时视图会自动重试，操作不会。',
  },
  OUTCOME_UNKNOWN: {
    what: '无法确定操作是否已生效（{action}）。{because}',
    next: '再次操作前，请先确认当前的数据。Quorate 没有自动重试。',
  },
  NO_LEADER: {
    what: '{endpoint} 找不到 Leader：可能正在选举、该成员被隔离，或集群已失去多数派。',
    unnamed: '有响应的成员都没有可用的 Leader：可能正在选举、它们被隔离，或集群已失去多数派。',
    next: '请等待选举结束，或检查其他成员。必须有半数以上的成员在运行且相互连通。',
  },
  DIFFERENT_CLUSTERS: {
    what: '此连接的端点指向不同的集群。{clusters}',
    next: '请选择其中一个。在此之前，Quorate 不会读写。',
    mixed: '此连接的某个地址指向了多个集群。',
    nextMixed: '请检查其负载均衡器或代理。重新连接之前，Quorate 不会读写。',
  },
  TOO_OLD_FOR: {
    what: '{endpoint} 上的 etcd 不支持此调用：{action}。',
    next: '需要更高版本的 etcd。',
  },
  ANSWER_UNREADABLE: {
    what: '无法解析 {endpoint} 的响应（{action}）：{reason}。',
    next: '请确认对方是 etcd。中间的代理也可能损坏响应。',
  },
  ANSWER_TOO_LARGE: {
    what: '{endpoint} 的响应超过 {limitMib} MiB（{action}），已被丢弃。',
    next: '请缩小请求范围，例如使用更长的前缀。',
    nextWatch: '某个修订版本过大。请从它之后开始监听、关闭旧值，或缩小键的范围。',
  },
  ...access,
  KEY_EMPTY: {
    what: '键不能为空。',
    next: '请输入键名。',
  },
  KEY_TOO_LONG: {
    what: '此键名超过 {limitKib} KiB，无法在这里打开。',
    next: '请在 etcdctl 中用键名的开头加 --prefix 访问。',
  },
  KEY_NOT_FOUND: {
    what: '键 {key} 不存在。',
    next: '它可能已被删除或已过期。',
  },
  ESCAPE_INVALID: {
    what: '位置 {position} 处的“{found}”不是有效的字节转义。',
    next: '字节请写作 \\xNN，反斜杠请写作 \\\\。',
  },
  VALUE_TOO_LARGE: {
    what: '此值有 {mib} MiB，而 Quorate 最多显示 {limitMib} MiB。',
    next: '请用 etcdctl 读取并写入文件。',
  },
  VALUE_TOO_COMPLEX: {
    what: '无法解码某个值，可能是耗时过长或占用内存过多。',
    next: '请以文本或十六进制查看，或保存为文件。',
  },
  VALUE_READ_ONLY: {
    what: '重新编码此值会改动你未编辑的部分。',
    next: '请复制你的修改，再以十六进制或用写入它的程序修改。',
  },
  REQUEST_TOO_LARGE: {
    what: '请求有 {bytes} 字节，超过了服务器的上限。',
    next: 'etcd 的默认上限为 1.5 MiB（--max-request-bytes）。请减少单次写入量。',
    ofKey: '键“{key}”的请求有 {bytes} 字节，超过了服务器的上限。',
    nextOfKey: '请用 etcdctl 移动或删除此键，或调高服务器的 --max-request-bytes，然后重试。',
  },
  TOO_MANY_OPERATIONS: {
    what: '事务包含 {count} 个操作，超过了服务器的上限。',
    next: 'etcd 的默认上限为 128（--max-txn-ops）。请拆分事务。',
  },
  ...leases,
  CORRUPT: {
    what: '各成员的数据不一致（CORRUPT 告警），etcd 拒绝了此请求。',
    next: '请打开“集群”，按告警横幅中的步骤处理。',
  },
  NO_SPACE: {
    what: '数据库已达配额（NOSPACE），etcd 拒绝写入。你的最后一次写入仍可能已生效。',
    next: '请压缩旧修订版本，对每个成员整理碎片，然后解除告警。“集群”中列出了这些步骤。',
  },
  REVISION_COMPACTED: {
    what: '修订版本 {revision} 已被压缩，无法找回。',
    upTo: '修订版本 {revision} 已被压缩，{compacted} 之前的内容均无法找回。',
    unnamed: '服务器没有此调用所需的修订版本。',
    next: '请选择更新的修订版本。',
    nextUnnamed: '请重试。如果反复出现，请查看该成员的日志。',
    nextFrom: '请从 {compacted} 开始读取或监听。',
  },
  REVISION_FUTURE: {
    what: '修订版本 {revision} 尚不存在。',
    next: '请选择不高于当前值的修订版本。',
  },
  TOO_MANY_ALERTS: {
    what: '每个 Watch 最多有 {limit} 个提醒。',
    next: '请移除一个，或将此提醒添加到其他 Watch。',
  },
  ALERT_BLIND: {
    cannotCompare: '此 Watch 无法判断值是否变化。请新建一个开启“旧值”的 Watch。',
    deletedUnknown: '此 Watch 不知道被删除的键的值和租约。请排除删除事件，或新建一个开启“旧值”的 Watch。',
    unwatched: '此 Watch 收不到这类变更，提醒永远不会触发。',
    next: '提醒未保存。',
  },
  TOO_MANY_WATCHES: {
    what: '每个连接最多有 {limit} 个 Watch。',
    next: '请关闭不再需要的 Watch，每个最多会保留 64 MiB 的变更。',
  },
  TOO_MANY_GRANTS: {
    roles: '用户“{user}”有 {count} 个角色，而 Quorate 最多检查 {limit} 个。',
    permissions: '用户“{user}”至少有 {count} 条权限，而 Quorate 最多检查 {limit} 条。',
    ranges: '用户“{user}”可读取 {count} 个不连续的范围，而 Quorate 最多列出 {limit} 个。',
    size: '用户“{user}”的权限至少有 {count} KiB，而 Quorate 最多检查 {limit} KiB。',
    next: '请换用角色更少或权限范围更大的用户连接。',
  },
  KEYS_TOO_LARGE: {
    what: '仅键名就超过了 Quorate 的 {limitMib} MiB 上限。',
    next: '请确认连接的服务器无误，或换用可读范围更小的用户。',
  },
  NO_STREAM_LEFT: {
    what: '{endpoint} 最多允许 {limit} 个并发调用，此 Watch 会阻塞所有读写。',
    next: '请停止其他 Watch，或调高 etcd 的 --max-concurrent-streams。键树也需要占用一个 Watch。',
  },
  TOO_MANY_STREAMS: {
    what: '每个窗口最多同时订阅 {limit} 项内容。',
    next: '请关闭不再需要的内容，或重新加载窗口。',
  },
  TERMINAL_OFF: {
    what: '终端未启用。',
    next: '请用 --terminal 启动 Quorate。届时任何知道其地址的人都能使用那台机器的 Shell。',
  },
  TERMINAL_UNAVAILABLE: {
    what: '无法启动 Shell：{reason}。',
    next: '请确认 SHELL 变量指向可用的 Shell，然后重试。',
  },
  TOO_MANY_TERMINALS: {
    what: '最多可打开 {limit} 个终端。',
    next: '请关闭不再需要的终端。',
  },
  READ_ONLY: {
    what: '此连接为只读，未发送任何内容。',
    next: '请在窗口顶栏选择“解锁 10 分钟”，或更改此连接的访问模式。',
  },
  CONFIRMATION_NEEDED: {
    what: '“{name}”要求每次写入前确认，因此未发送任何内容。',
    next: '请重试并确认写入。',
  },
  OTHER_CLUSTER: {
    what: '{endpoint} 现在是另一个集群，或此集群已被还原。未对它作任何更改。',
    next: '请先确认此集群的数据，再重试。',
  },
  WENT_BACK: {
    what: '集群回到了修订版本 {revision} 之前的状态：可能还原过快照，或已是另一个集群。未对它作任何更改。',
    next: '请先查看当前的数据，再作决定。',
  },
  COUNT_OUTDATED: {
    what: '统计键数之后，此目录可能已发生变化（例如被还原）。未删除任何内容。',
    next: '请重新统计后再决定。',
  },
  NOT_SENT: {
    what: '变更已取消，未发送任何内容。',
    next: '你可以随时重新发起。',
  },
  WRITE_DROPPED: {
    what: '变更未发送：等待 Leader 期间，集群停止了响应。',
    next: '请在集群恢复后重试。',
  },
  DRILL_SEES_NO_CLIENTS: {
    what: '在 Windows 上，Quorate 无法看到你的程序的调用。',
    next: '请在 Linux、macOS 或 WSL 中运行演练。',
  },
  DRILL_OPEN: { what: '已有其他演练处于打开状态。', next: '请先关闭它，再开始此演练。' },
  WORKLOAD_RUNNING: {
    what: '此集群上已有负载在运行。',
    next: '请先停止它，再启动此负载。',
  },
  CONNECTION_CHANGED: {
    what: '任务使用的连接已被修改或删除，或其证书已对应另一个用户。',
    next: '如果集群仍然存在，请重新运行任务以完成剩余部分。',
  },
  FAILED_EARLIER: {
    what: '此任务在 Quorate 重启之前已失败。',
    next: '请重新运行，或忽略它。',
  },
  CUT_SHORT: {
    what: '任务进行期间，Quorate 被关闭或崩溃。',
    next: '请重新运行以完成剩余部分。',
  },
  CANCELLED: {
    what: '已取消：{action}。',
    next: '你可以随时重新发起。',
  },
  cluster: { one: '一个位于 {endpoints}。', another: '另一个位于 {endpoints}。' },
  moreKeys: '另外 {n} 个',
  hosts: { desktop: '桌面应用', serve: '浏览器模式', background: '命令行后台进程' },
  linkLost: {
    what: '在收到响应之前，与 Quorate 的连接已断开。',
    next: '如果你正在修改内容，请先确认是否已生效，再重新操作。',
  },
  unexpected: {
    what: '发生了意外错误。',
    next: '请重试。如果再次出现，请复制详情并反馈。',
  },
} satisfies Translation<typeof en>;
