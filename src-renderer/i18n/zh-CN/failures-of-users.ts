import type { Translation } from '@shared/language';
import type en from '../en/failures-of-users';

export default {
  USER_EXISTS: { what: '用户 {name} 已存在。', next: '请换一个名称。' },
  ROLE_EXISTS: { what: '角色 {name} 已存在。', next: '请换一个名称。' },
  OWN_USER: {
    what: '此连接以 {name} 登录，删除该用户后将无法再访问。',
    next: '请先以另一个拥有 root 角色的用户登录。',
  },
  OWN_ROOT_ROLE: {
    what: '此连接以 {name} 登录，该用户将失去 root 角色。',
    next: '如需继续，请刷新用户列表后重试。',
  },
  USER_WITHOUT_PASSWORD: {
    what: '{name} 是无密码用户，etcd 不允许为其设置密码。',
    next: '请删除该用户，再带密码重新添加。',
  },
  ACCESS_LEFT_OVER: {
    what: '某个步骤失败，且 Quorate 未能清理已创建的内容：{names}。',
    next: '待集群恢复响应后，请在“访问控制”中删除同名的用户和角色。',
  },
  AUTH_TURNED_BACK: {
    what: 'Quorate 无法以拥有 root 角色的 {name} 登录，因此重新关闭了认证。',
    next: '请检查密码。认证关闭期间可以为该用户重设密码。',
  },
  AUTH_LEFT_ON: {
    what: '某个步骤失败，认证可能已启用。此连接现在以拥有 root 角色的 {name} 登录。',
    next: '待集群恢复响应后，请在“访问控制”中检查用户，并为 root 重设密码。',
  },
  TOO_MANY_ACCOUNTS: {
    what: '此集群的用户或角色超过 {limit} 个，无法显示。',
    next: '请在终端中使用 etcdctl。',
  },
} satisfies Translation<typeof en>;
