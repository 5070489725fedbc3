import type { Translation } from '@shared/language';
import type en from '../../en/keys/contents';

export default {
  store: {
    kubernetes: '这是 Kubernetes 的存储',
    kubernetesText:
      '读取是安全的。在这里写入对象会绕过 API Server 的检查，可能损坏集群，请优先使用 kubectl。',
    beforeWrite:
      '如果这些键由 Kubernetes 管理，此变更会绕过 API Server 的检查，可能损坏集群。',
    unchecked:
      'Quorate 无法确认这是否是 Kubernetes 的存储。请在清楚集群内容的前提下继续。',
    beforeRevoke: '它的租约绑定着事件和 API Server 的地址，撤销租约会将其删除。',
    v2: '此集群在旧的 v2 存储中有数据',
    v2Text:
      'Quorate 只显示 v3 的键，而此集群没有。请用“ETCDCTL_API=2 etcdctl ls -r”读取 v2 存储。',
    dismiss: '知道了',
  },
  preview: {
    object: '{kind}，{namespace}',
    encrypted: '已加密：{provider}，{keyName}',
    choice: { value: '键旁显示值', size: '键旁显示大小', none: '只显示键' },
  },
  table: {
    kind: '{kind}（{apiVersion}）',
    skipped: '有一个值耗时过长或过大，因此部分值未加载。',
    loadSkipped: '加载',
    sorting: '正在排序：已读取 {read} / {of}…',
    stop: '停止排序',
  },
  folderTools: '此目录的其他工具',
  fields: {
    label: 'JSON 或 YAML 字段',
    placeholder: '将字段添加为列，如 .state',
    hint: '字段路径，如 .host、.ports[0].name 或 .labels["app.example/tier"]',
    add: '添加列',
    remove: '移除列 {field}',
    tooLong: '路径最多 {n} 个字符。',
    tooMany: '表格最多显示 {n} 个字段，请先移除一个。',
  },
  leased: {
    count: '均无租约 | {n} 个带租约',
    ask: '统计带租约的键',
    hint: '会读取此目录中的所有值',
    stop: '正在统计… 停止',
  },
  samples: {
    put: '添加示例数据',
    hint: '仿照 Kubernetes、Patroni、Traefik 等写入的数据',
    localOnly: '仅限本地集群：真实的程序会使用这些数据。',
    there: '已写入 {n} 个示例键',
    allThere: '这些键已存在，未覆盖任何内容。',
  },
  target: {
    connection: '目标连接',
    checking: '正在检查目标… 复制尚未开始。',
    same: '与原名称相同，请输入其他名称。',
  },
  leaseChanged: '已更改 {key} 的租约',
  folderUndo: {
    checking: '正在检查能否撤销…',
    skip: '不保留撤销，继续',
    fits: '此操作可以撤销。',
    tooLarge:
      '目录超过 {keys} 个键或 {size}，此操作无法撤销。如需留存副本，请先导出。',
    unchecked: '未检查目录的大小，此操作无法撤销。',
  },
  duplicate: {
    action: '创建目录副本…',
    command: '创建当前目录的副本…',
    title: '创建目录副本',
    prefix: '新前缀',
  },
  copyTo: {
    action: '复制值到其他键…',
    command: '将当前键的值复制到其他键…',
    title: '复制值到其他键',
    text: '原样写入存储的字节：{size}，取自修订版本 {revision}。',
    key: '目标键',
    exists: '此键已存在，未被覆盖。',
    existsText:
      '它的值有 {size}，修改于修订版本 {revision}。如有租约，覆盖后仍会保留。',
    gone: '此键在此期间已被删除，本次操作未写入任何内容。',
    submit: '复制',
    overwrite: '覆盖',
    done: '已将值复制到 {key}',
  },
  copyAs: {
    action: '复制为 {form}',
    command: '将当前键复制为 {form}',
    done: '已复制为 {form}',
    form: { etcdctl: 'etcdctl put', json: 'JSON', curl: 'curl' },
    gateway: '本地集群需要使用参数 --enable-grpc-gateway=true 才会响应。',
    token: '请先将 ETCD_TOKEN 设为从 /v3/auth/authenticate 获取的令牌。',
    certificate:
      '启用认证后，etcd 的网关会拒绝带通用名称（CN）的客户端证书，此时请使用 etcdctl。',
  },
  ttl: {
    label: '或指定新的 TTL',
    hint: '创建一个此时长的租约，并将键绑定到它。',
    unit: '秒',
  },
} satisfies Translation<typeof en>;
