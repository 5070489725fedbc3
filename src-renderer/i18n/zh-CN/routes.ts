import type { Translation } from '@shared/language';
import type en from '../en/routes';

export default {
  title: '连接方式',
  through: '经由',
  kinds: {
    direct: '无（直连）',
    ssh: 'SSH',
    'system-ssh': '系统的 ssh',
    socks5: 'SOCKS5 代理',
    'http-proxy': 'HTTP 代理',
    kubectl: 'kubectl port-forward',
    kubernetes: 'Kubernetes 节点',
  },
  kubernetesHint: 'kubeadm、k3s、RKE2',
  hop: {
    jump: '跳板机',
    ssh: 'SSH',
    'system-ssh': 'ssh',
    socks5: 'SOCKS5',
    'http-proxy': 'HTTP 代理',
    kubectl: 'kubectl',
  },
  summary: '经由 {kind} {hops}',
  endpointsHint: {
    far: '每行一个，填写从远端机器访问时的地址。127.0.0.1 指那台机器。',
    pod: '每个端点指向 Pod 中的对应端口。主机名仅用于 TLS 验证。',
  },
  note: {
    'system-ssh': '使用你的全部配置运行 ssh。登录过程必须无需交互。',
    kubectl: '使用你的 kubeconfig 运行 kubectl port-forward，退出后自动重启。',
  },
  field: {
    proxy: '代理',
    proxyUser: '代理用户',
    proxyPassword: '代理密码',
    pod: 'Pod',
    podNamespace: 'Pod 的命名空间',
    context: '上下文',
  },
  placeholder: {
    proxy: '主机:端口',
    proxyUser: '无',
    pod: 'etcd-0',
    podNamespace: '沿用上下文',
    context: '当前上下文',
  },

  ssh: {
    host: 'SSH 主机',
    hostPlaceholder: '用户{\'@\'}主机:端口，或别名',
    hosts: '~/.ssh/config 中的主机',
    configured: '即 {address}',
    configuredJumps: '即 {address}，经由 {jumps}',
    needsSystem: '它配置了 ProxyCommand，需要使用系统的 ssh。',
    jump: '跳板机 {n}',
    addJump: '添加跳板机',
    removeJump: '移除跳板机 {n}',
    signIn: '登录方式',
    signIns: { auto: 'Agent 或我的私钥', agent: '仅 Agent', key: '私钥文件', password: '密码' },
    password: 'SSH 密码',
    passphrase: '私钥口令',
    passphrasePlaceholder: '没有则留空',
    keyFile: '私钥文件',
    keyFilePlaceholder: '~/.ssh/id_ed25519',
  },

  preset: {
    kind: 'Kubernetes 类型',
    kinds: { kubeadm: 'kubeadm', k3s: 'k3s', rke2: 'RKE2' },
    systemSsh: '使用系统的 ssh',
    sudo: '用 sudo 读取 etcd 的客户端证书',
    sudoHint: 'Quorate 连接时会在此主机上运行下面的命令，证书只保存在内存中。',
    sudoPassword: 'sudo 密码',
    sudoPasswordPlaceholder: 'sudo 需要时填写',
    tls: '证书取自 Kubernetes 节点。',
  },

  problem: {
    host: '请输入主机，如 bastion.example 或 ann{\'@\'}10.0.0.5:2222。',
    sudo: '只有 root 能读取这些证书，请开启此项再连接。',
    presetTls: 'Kubernetes 的 etcd 使用 TLS，每个端点都应以 https:// 开头。',
    proxy: '请输入主机和端口，如 proxy.example:1080。',
    proxyUser: '请输入此密码对应的用户。',
    pod: '请输入 Pod 名称，如 etcd-0。',
    podNamespace: '请输入命名空间，如 kube-system。',
    text: '最多 255 个字符，且不能换行。',
  },

  hostKey: {
    title: '信任 SSH 主机 {host}？',
    text: 'Quorate 首次遇到此主机，尚未向它发送任何密码或密钥。',
    fingerprint: '{type} 密钥的指纹',
    compare:
      '仅当管理员提供的指纹，或在该主机上运行以下命令得到的指纹与此一致时，才可信任：',
    trust: '信任此主机',
    check: '核对主机密钥…',
  },
  enter: { password: '输入密码…', passphrase: '输入口令…' },
} satisfies Translation<typeof en>;
