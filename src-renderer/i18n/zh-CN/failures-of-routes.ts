import type { Translation } from '@shared/language';
import type en from '../en/failures-of-routes';

export default {
  ROUTE_UNREACHABLE: {
    what: '无法连接 {hop}：{reason}。',
    next: '请检查它的地址和端口，以及你的网络或 VPN。',
  },
  ROUTE_TARGET_UNREACHABLE: {
    what: '{hop} 无法连接 {target}：{detail}。',
    next: '请填写从该主机可访问的地址，并确认服务器正在运行。',
  },
  ROUTE_FORBIDDEN: {
    what: '{hop} 不允许连接 {target}。',
    next: '请联系其管理员，允许转发到此地址和端口。',
  },
  ROUTE_HANDSHAKE_FAILED: {
    what: '与 {hop} 握手失败：{detail}。',
    next: '请检查端口和连接方式。对于 SSH 主机，可尝试使用系统的 ssh。',
  },
  ROUTE_PASSWORD_MISSING: {
    what: '缺少 {hop} 的密码。',
    next: '请在连接设置中填写。',
  },
  ROUTE_PASSWORD_REFUSED: {
    what: '{hop} 拒绝了用户名或密码。',
    next: '请在连接设置中更正。Quorate 不会自动重试此密码。',
  },
  ROUTE_NEEDS_SSH: {
    what: '只有通过 SSH 才能访问其他机器上的文件或 Unix 套接字。',
    next: '请通过 SSH 连接。',
  },
  ROUTE_PROGRAM_MISSING: {
    what: '未找到 {program}。',
    next: '请安装它，并确保启动 Quorate 时 PATH 中包含它。',
  },
  ROUTE_PROGRAM_FAILED: {
    what: '{program} 运行失败：{detail}。',
    next: '请确认此命令在终端中无需交互即可运行：{command}',
  },
  PROXY_SIGN_IN_REQUIRED: {
    what: '代理 {hop} 要求提供用户名和密码。',
    next: '请在连接设置中填写。',
  },
  SSH_HOST_KEY_UNKNOWN: {
    what: 'SSH 主机 {host} 尚未被信任，其 {keyType} 密钥的指纹为 {fingerprint}。',
    next: '请在连接设置中测试连接，核对指纹无误后信任该密钥。',
  },
  SSH_HOST_KEY_CHANGED: {
    what: 'SSH 主机 {host} 的密钥已变为 {fingerprint}，连接可能正被他人拦截。',
    next: '请向主机管理员核实。如果新密钥无误，请用 ssh-keygen -R "{host}" -f "{path}" 移除旧密钥后重新测试。',
  },
  SSH_HOST_KEY_REVOKED: {
    what: 'SSH 主机 {host} 的密钥 {fingerprint} 在 {path} 第 {line} 行被标记为已吊销。',
    next: '请向主机管理员索取新密钥。',
  },
  SSH_KEY_REFUSED: {
    what: '{hop} 不接受你的任何密钥。',
    next: '请检查用户名，并选择该主机已授权的密钥。',
  },
  SSH_OTHER_SIGN_IN: {
    what: '{hop} 要求使用其他登录方式：{methods}。',
    next: '请在连接设置中选择该方式，或使用系统的 ssh。',
  },
  SSH_NO_KEY: {
    what: '没有可用于登录 {hop} 的密钥。',
    next: '请选择密钥文件，或用 ssh-add 将密钥添加到 SSH Agent。',
  },
  SSH_KEY_UNUSABLE: {
    what: '无法使用 SSH 密钥 {path}：{detail}。',
    next: '请选择 OpenSSH 格式的私钥。如需使用安全密钥或证书，请使用系统的 ssh。',
  },
  SSH_KEY_PUBLIC: {
    what: '{path} 是公钥。',
    next: '请选择私钥，即不带“.pub”的同名文件。',
  },
  SSH_KEY_LOCKED: {
    what: 'SSH 密钥 {path} 的口令缺失或错误。',
    next: '请在连接设置中填写，或将密钥添加到 SSH Agent。',
  },
  SSH_CONFIG_UNSUPPORTED: {
    what: 'Quorate 不支持 SSH 配置中为 {host} 设置的 {option}。',
    next: '请通过系统的 ssh 连接。',
  },
} satisfies Translation<typeof en>;
