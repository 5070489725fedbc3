import type { Translation } from '@shared/language';
import type en from '../en/snippets';

export default {
  group: '你的程序',
  form: '格式',
  file: '文件',
  command: '命令',
  run: '然后运行',
  copy: '复制',
  copyOf: '复制：{what}',
  save: '保存',
  saveAll: '保存全部 {n} 个文件',
  connect: {
    button: '连接程序',
    hint: '此集群的端点、.env 文件和简短的示例程序',
    action: '连接你的程序…',
    title: '将你的程序连接到 {name}',
    text: '可以使用这些设置、.env 文件，或一个读取单个键的简短程序。',
    endpoints: '端点',
    ca: 'CA 证书',
    certificate: '客户端证书',
    key: '客户端私钥',
    serverName: '服务器名称',
    namespace: '命名空间',
    user: '用户',
    password: '密码',
    withPassword: '包含密码',
  },
  export: {
    action: '导出为…',
    command: '将集群导出为 Compose 文件、脚本或 systemd 单元…',
    title: '导出 {name}',
    text: '无需 Quorate 即可运行规模、版本、参数和安全设置都相同的集群。这些文件不含密码或私钥。',
    compose: 'Compose 文件',
    script: 'Shell 脚本',
    systemd: 'systemd 单元',
  },
  note: {
    tunnel: '你的程序无法使用 Quorate 的连接方式。请保持此隧道开启：这里的端点就是它的入口。',
    proxy:
      'Quorate 通过代理 {address} 访问这些端点。请在能直接访问它们的地方运行程序，或自行为程序配置代理。',
    preset:
      '证书位于 SSH 主机上。请将 {files} 复制到程序所在的文件夹，并分别命名为 ca.crt、client.crt 和 client.key。',
    encryptedKey: '客户端私钥设有口令，你的程序无法使用。请在程序所在的文件夹中生成不带口令的副本：',
    javaKey:
      'Java 只能读取 PKCS #8 格式的私钥。请在程序所在的文件夹中生成这样的副本，且不要将 ETCDCTL_KEY 设为原文件：',
    copies: '你粘贴或拖入的证书由 Quorate 保存，并会随连接一起删除。如需保留，请自行复制。',
    alwaysVerifies: '此库总是验证服务器证书。请将 ETCDCTL_CACERT 设为其 CA 的证书。',
    password: '程序从 ETCDCTL_PASSWORD 读取密码。',
    notForEtcdctl:
      'etcdctl 不会读取 ETCD_PREFIX 和 ETCD_SERVER_NAME。你的程序需要像这里的示例程序一样自行应用它们。',
    socket: '这些程序中只有 Go 程序能连接 Unix 套接字，其余程序需要带主机和端口的端点。',
    nameWithUser: 'Node 的库在登录时会忽略服务器名称。它需要使用证书中包含的名称作为端点。',
    binaryNamespace: '命名空间不是纯文本，无法放入环境变量。请将其字节直接写入程序。',
    samePorts: '端口与原集群相同，因此请先在 Quorate 中停止该集群。',
    noKeys:
      '不包含键、用户和角色。如需带上键，请先导出，再导入新集群：参见“quorate export”和“quorate import”。',
    extraFlags: '额外参数会原样复制，但不包含它们引用的文件。',
  },
} satisfies Translation<typeof en>;
