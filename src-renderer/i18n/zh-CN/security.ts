import type { Translation } from '@shared/language';
import type en from '../en/security';

export default {
  label: '安全',
  name: { none: '无', password: '密码', tls: 'TLS', 'mutual-tls': '双向 TLS' },
  means: {
    none: '你的程序无需密码或证书即可连接。',
    password: '客户端必须登录。Quorate 会创建 root 用户及其密码。',
    tls: '客户端通信加密。Quorate 会生成客户端需要信任的 CA。',
    'mutual-tls': '在 TLS 的基础上，客户端还须出示证书。Quorate 会为你生成一份。',
  },
  badgeHint: '你的程序需要“连接程序”所示的信息才能连接。',
  signedIn: '用户 {user}',
  signIn: {
    action: '登录…',
    needed: '{name} 已启用认证。',
    neededNext: '请登录以使用集群。',
    title: '登录 {name}',
    text: 'Quorate 会将密码以明文保存在集群的文件夹中，该文件夹只有你能读取。',
    userHint: '变更成员需要 root 角色。',
    ownHint: '留空则使用 Quorate 为 root 生成的凭据。',
    submit: '登录',
    refused: '用户名或密码错误。',
    done: '已以 {user} 身份登录 {name}',
  },
  credentials: { user: '用户', password: '密码' },
} satisfies Translation<typeof en>;
