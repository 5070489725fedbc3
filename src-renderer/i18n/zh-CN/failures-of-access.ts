import type { Translation } from '@shared/language';
import type en from '../en/failures-of-access';

export default {
  NOT_ETCD: {
    what: '{endpoint} 不是 etcd：{found}。',
    next: '请检查地址和端口。etcd 的客户端端口默认为 2379。',
    onlyHttp: '{endpoint} 只支持 HTTP，不支持 gRPC。应答方是{found}。',
    nextOnlyHttp: '请使用 etcd 的客户端端口（默认 2379）。代理必须转发 gRPC。',
    http: '在 {endpoint} 应答的是代理或 Web 服务器：{found}。',
    nextHttp: '请检查地址。代理必须转发 gRPC，且不能要求单独登录。',
  },
  TLS_MISMATCH: {
    what: '{endpoint} 未启用 TLS。',
    speaksTls: '{endpoint} 已启用 TLS。',
    next: '请将地址中的 https:// 改为 http://。',
    nextTls: '请将地址中的 http:// 改为 https://。',
  },
  TLS_TOO_OLD: {
    what: '{endpoint} 使用的 TLS 版本低于 1.2。',
    next: '请在服务器或其前端代理上启用 TLS 1.2 或 1.3。',
  },
  CERTIFICATE_OTHER_NAME: {
    what: '{endpoint} 的证书不适用于“{asked}”，只适用于 {names}。',
    unnamed: '{endpoint} 的证书未列出任何主机名。',
    nextUnnamed: '请为服务器签发主题备用名称（SAN）包含“{asked}”的证书。',
    next: '请用证书中的名称连接，或将该名称填为服务器名称。',
  },
  CERTIFICATE_EXPIRED: {
    what: '{endpoint} 的证书已过期。',
    notYet: '{endpoint} 的证书尚未生效。',
    next: '请在服务器上更新证书，或检查本机时钟。只有已建立的连接还能继续使用。',
  },
  CERTIFICATE_UNTRUSTED: {
    what: '{endpoint} 的证书不是由此连接信任的 CA 签发的：{detail}。',
    next: '请选择签发它的 CA 证书。',
  },
  CERTIFICATE_REFUSED: {
    what: 'Quorate 不接受 {endpoint} 的证书：{detail}。',
    next: '请更换服务器证书；如果问题出在 CA，请更换 CA。',
    nextUnsupported: '桌面应用无法校验限定了 IP 地址的 CA。请在浏览器中使用 Quorate：npm start -- --serve。',
  },
  CERTIFICATE_UNREADABLE: {
    ca: '无法使用 CA 证书文件 {path}：{reason}。',
    certificate: '无法使用客户端证书文件 {path}：{reason}。',
    key: '无法使用私钥文件 {path}：{reason}。',
    next: '请选择其他文件，或修正此文件。',
  },
  CERTIFICATE_KEY_MISMATCH: {
    what: '私钥 {key} 与证书 {certificate} 不匹配。',
    next: '请选择与该证书配对的私钥。',
  },
  CLIENT_CERTIFICATE_REQUIRED: {
    what: '{endpoint} 要求提供客户端证书。',
    next: '请选择客户端证书及其私钥。',
  },
  CLIENT_CERTIFICATE_REFUSED: {
    what: '{endpoint} 拒绝了客户端证书：{detail}。',
    next: '请选择由集群 CA 签发的有效客户端证书。',
  },
  AUTH_FAILED: {
    what: '用户“{user}”的用户名或密码错误。',
    next: '请更正后重试。',
  },
  TOKEN_REFUSED: {
    what: '{endpoint} 拒绝了用户“{user}”登录时获得的令牌。',
    next: '请重试。如果仍然失败，请检查各成员的时钟，并确认它们的 --auth-token 密钥一致、TTL 足够长。',
  },
  PASSWORD_MISSING: {
    what: 'Quorate 没有用户“{user}”的密码。',
    next: '请在“集群”中选择“登录…”。',
  },
  SECRET_WITHHELD: {
    what: '已保存的密码不适用于 {hosts}。',
    next: '如果信任这些服务器，请重新输入密码。',
  },
  PRESET_FAILED: {
    what: '无法读取 {folder} 中的证书：{reason}。',
    next: '请检查连接设置中的预设和 sudo，保存后即会重试。',
  },
  AUTH_REQUIRED: {
    what: '{endpoint} 要求提供用户名和密码。',
    next: '请在此集群的连接设置中填写。',
  },
  CERTIFICATE_USER_UNKNOWN: {
    what: '{endpoint} 上不存在证书所指的用户“{user}”。',
    next: '请用密码登录、换一张证书，或申请创建用户“{user}”。',
  },
  PERMISSION_DENIED: {
    what: '用户“{user}”无权{action}。',
    nobody: '证书对应的用户无权{action}。',
    status: '该成员有响应，但不向此用户显示状态：从 3.5.28 起，etcd 3.5 只向 root 角色显示状态。',
    nextStatus: '在角色允许的范围内，键、Watch 和租约仍可正常使用。',
    next: '请申请有相应权限的角色，或换一个用户连接。',
    nextNone: '请申请可访问这些键的角色，或换一个用户连接。',
    nextParts: '在此范围内，该用户只能{permitted}。请申请其他角色，或换一个用户连接。',
  },
} satisfies Translation<typeof en>;
