import type { Translation } from '@shared/language';
import type en from '../en/failures-of-files';

export default {
  RECORDING_DAMAGED: {
    what: '录制文件 {path} 在第 {line} 行损坏或被截断。',
    next: '请重新获取该文件，或重新录制。',
  },
  IMPORT_REFUSED: {
    'no-json': '这些文件中没有 etcd 日志。',
    'next-no-json':
      '请使用 etcd 3.3 及以上版本的日志：原始日志，或 journalctl、docker compose、kubectl 的输出。',
    cut: '这些日志的行被截断，其中没有 Raft 信息。',
    'next-cut': '请关闭分页后重新导出，例如使用 journalctl --no-pager。',
    gzip: '其中一个 gzip 文件已损坏或不完整。',
    'next-gzip': '请重新获取该文件。',
    'no-raft': '这些日志中没有 Raft 信息。',
    'next-no-raft': '请使用包含选举过程的 info 级别日志。',
    'too-large': '这些文件超过了 128 MiB 或 300,000 行。',
    'next-too-large': '请只导出故障前后的日志，例如使用 --since 和 --until。',
    'too-many-nodes': '这些日志来自 32 个以上的成员。',
    'next-too-many-nodes': '请每次只打开一个集群的日志。',
    unreadable: '其中一个文件无法读取。',
    'next-unreadable': '请选择文件而不是文件夹。如果 etcd 仍在写入日志，请先复制一份。',
    mixed: '其中一个文件是录制文件。',
    'next-mixed': '请单独打开录制文件。',
  },
  SCHEMA_REFUSED: {
    syntax: '{file} 有错误：{detail}。',
    'next-syntax': '请修正后重新添加，或清空文件列表。',
    import: 'Schema 导入的文件缺失：{file}。',
    'next-import': '请一并添加。生成描述符集时请加上 --include_imports。',
    invalid: 'Schema 无效：{detail}。',
    'next-invalid': '请用 protoc 或 buf 编译这些文件，再添加生成的描述符集。',
    'no-set': '{file} 既不是 .proto 文件，也不是描述符集。',
    'next-no-set': '请清空文件列表，选择其他文件。',
    empty: '这些文件没有定义任何带字段的消息。',
    'next-empty': '请添加定义这些值的 .proto 文件。',
    unreadable: '其中一个文件无法读取。',
    'next-unreadable': '请检查文件权限后重新添加。',
    'too-large':
      '一个 Schema 最多包含 2,000 个文件、4 MiB。完整类型名每个最多 1,024 个字符，合计最多 4 MiB。',
    'next-too-large': '请只添加所需消息所在的文件及其导入的文件。',
    full: 'Quorate 无法再保存更多 Schema。',
    'next-full': '请移除不再需要的绑定，或减少文件数量。',
  },
  RESTORE_TOOL_UNUSABLE: {
    what: '还原数据需要 {path}，但无法使用它：{reason}。',
    next: '请将 etcd {version} 自带的该程序放到此处，或停止集群后在其菜单中选择“升级 etcd…”。',
  },
  SNAPSHOT_UNUSABLE: {
    what: '{path} 不是 etcd 快照，或已损坏。',
    because: 'etcd 无法还原 {path}：{reason}。',
    next: '如果是压缩包，请先解压，或选择其他文件。未作任何更改。',
  },
  SNAPSHOT_OF_OTHER_VERSION: {
    what: '{path} 是 etcd {written} 的快照，而此集群是 etcd {version}。快照只能还原到相同或下一个次版本。',
    next: '请先还原到使用 etcd {written} 的新集群，再逐个次版本升级。',
  },
  SNAPSHOT_NEEDS_ROOM: {
    what: '还原 {path} 需要 {neededMiB} MiB，但 {folder} 只剩 {freeMiB} MiB。未作任何更改。',
    next: '请释放空间，或还原到节点更少的集群。',
  },
  SNAPSHOT_CHANGED: {
    what: '{path} 在读取后发生了变化，因此未被使用。',
    next: '请重新读取该文件，并确认其内容。',
  },
  SNAPSHOT_IN_USE: {
    what: 'etcd 仍在写入 {path}（进程 {pid}）。',
    next: '请先停止该节点，或改用“etcdctl snapshot save”保存的快照。',
  },
  DISK_FULL: {
    what: '磁盘已满，无法继续写入 {path}。',
    next: '请释放空间后重试。',
  },
  DISK_NEARLY_FULL: {
    what: '磁盘剩余空间不足 1 GiB，Quorate 已停止写入 {path}。',
    next: '请释放空间或选择其他磁盘，然后写入新文件。',
  },
  DISK_READ_ONLY: {
    what: '无法写入 {path}：磁盘为只读。',
    next: '请将磁盘设为可写后重试。如果它原本可写，请检查磁盘是否有故障。',
  },
  NOT_PERMITTED: {
    open: '没有权限打开 {path}。',
    read: '没有权限读取 {path}。',
    write: '没有权限写入 {path}。',
    create: '没有权限创建 {path}。',
    delete: '没有权限删除 {path}。',
    'open-data-folder': '没有权限打开数据目录：{path}。',
    'install-package': '没有权限安装软件包：{path}。',
    next: '请检查该文件或文件夹的所有者和权限。',
  },
  PATH_TAKEN: {
    what: '{path} 的文件类型不对，或是循环链接。',
    next: '请将它移走后重试。',
  },
  TOO_MANY_FILES: {
    what: 'Quorate 无法打开 {path}：打开的文件过多。',
    next: '请关闭部分终端、Watch 或程序，或调高“ulimit -n”后重启 Quorate。',
  },
  FILE_DELETED: {
    what: '{path} 在 Quorate 写入期间被删除、替换或截断。',
    next: '请写入新文件。如需编辑仍在写入的文件，请先复制一份。',
  },
  NOT_TEXT: {
    what: '{path} 不是 UTF-8 文本。',
    next: '请另存为 UTF-8 后重试。',
  },
  CONNECTION_FILE_UNKNOWN: {
    what: '{path} 中没有 Quorate 能识别的连接。',
    next: '请选择 Quorate、etcd-workbench 或 etcdmanager 导出的文件。其他文件请拖到“新建连接”中。',
  },
  CONNECTION_FILE_DAMAGED: {
    what: '{path} 在第 {line} 行损坏或被截断。',
    next: '请修正该文件，或重新导出连接。',
  },
  CONNECTION_FILE_TOO_LARGE: {
    what: '{path} 超过了 4 MB 或 500 个连接。',
    next: '请确认它是连接文件，或分批导出。',
  },
  FILE_UNUSABLE: {
    what: '系统无法使用 {path}：{detail}。',
    next: '请确认所在文件夹存在且磁盘正常，然后重试。',
  },
  DATA_FOLDER_LOCKED: {
    what: '数据目录 {path} 正被另一个 Quorate 使用（{host}，进程 {pid}）。',
    next: '请使用那个窗口，或先将它关闭。',
  },
  DATA_FOLDER_GONE: {
    what: 'Quorate 的数据目录已被删除、重命名或替换：{path}。此后的内容不会被保存。',
    next: '请将它放回原处，或重启 Quorate。',
  },
  CLUSTER_FOLDER_GONE: {
    what: '集群的文件夹已被删除或重命名：{path}。',
    next: '请放回原处后重试。如果已丢失，请删除此集群，并将快照还原到新集群。',
  },
  DATA_FOLDER_NOT_YOURS: {
    what: '{path} 属于其他用户。',
    next: '请使用只包含你自己文件的数据目录启动 Quorate。',
  },
  DATA_FOLDER_NEWER: {
    what: '数据目录 {path} 由更新版本的 Quorate 写入（格式 {version}）。',
    next: '请更新 Quorate，或使用其他数据目录启动。',
  },
  FILE_NEWER: {
    what: '{path} 由更新版本的 Quorate 写入（格式 {version}，当前版本最高支持 {known}）。',
    next: '请更新 Quorate 后再打开。文件未被改动。',
  },
  FILE_SET_ASIDE: {
    what: '{path} 已损坏（{detail}），已另存为 {aside}。',
    next: '如需找回内容，请关闭 Quorate，修复该文件后改回原名。',
  },
} satisfies Translation<typeof en>;
