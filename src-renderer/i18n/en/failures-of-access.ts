/** Failures of certificates, users and permissions. */
export default {
  NOT_ETCD: {
    what: '{endpoint} is not etcd: {found}.',
    next: 'Check the address and port. etcd’s client port is 2379 by default.',
    onlyHttp: '{endpoint} speaks only HTTP, not gRPC. It answers as {found}.',
    nextOnlyHttp: 'Use etcd’s client port, 2379 by default. A proxy must forward gRPC.',
    http: 'A proxy or web server answers at {endpoint}: {found}.',
    nextHttp: 'Check the address. A proxy must forward gRPC without its own sign-in.',
  },
  TLS_MISMATCH: {
    what: '{endpoint} does not speak TLS.',
    speaksTls: '{endpoint} speaks TLS.',
    next: 'Write the address with http:// instead of https://.',
    nextTls: 'Write the address with https:// instead of http://.',
  },
  TLS_TOO_OLD: {
    what: '{endpoint} uses a TLS version older than 1.2.',
    next: 'Turn on TLS 1.2 or 1.3 on the server, or on the proxy in front of it.',
  },
  CERTIFICATE_OTHER_NAME: {
    what: 'The certificate of {endpoint} is not for “{asked}”; it is for {names}.',
    unnamed: 'The certificate of {endpoint} lists no host names.',
    nextUnnamed: 'Give the server a certificate with “{asked}” as a subject alternative name.',
    next: 'Connect by a name it is for, or enter that name as the server name.',
  },
  CERTIFICATE_EXPIRED: {
    what: 'The certificate of {endpoint} has expired.',
    notYet: 'The certificate of {endpoint} is not valid yet.',
    next: 'Renew it on the server, or check this machine’s clock. Only open connections keep working.',
  },
  CERTIFICATE_UNTRUSTED: {
    what: 'The certificate of {endpoint} is not signed by a CA that this connection trusts: {detail}.',
    next: 'Choose the CA certificate that signed it.',
  },
  CERTIFICATE_REFUSED: {
    what: 'Quorate does not accept the certificate of {endpoint}: {detail}.',
    next: 'Replace the server’s certificate, or its CA if the problem is there.',
    nextUnsupported:
      'The desktop app cannot check a CA that is limited to certain IP addresses. Use Quorate in a browser: npm start -- --serve.',
  },
  CERTIFICATE_UNREADABLE: {
    ca: 'The CA certificate file cannot be used: {path}: {reason}.',
    certificate: 'The client certificate file cannot be used: {path}: {reason}.',
    key: 'The private key file cannot be used: {path}: {reason}.',
    next: 'Choose another file, or correct this one.',
  },
  CERTIFICATE_KEY_MISMATCH: {
    what: 'The private key {key} does not belong to the certificate {certificate}.',
    next: 'Choose the key that was made with the certificate.',
  },
  CLIENT_CERTIFICATE_REQUIRED: {
    what: '{endpoint} requires a client certificate.',
    next: 'Choose a client certificate and its key.',
  },
  CLIENT_CERTIFICATE_REFUSED: {
    what: '{endpoint} refused the client certificate: {detail}.',
    next: 'Choose a valid client certificate from the cluster’s CA.',
  },
  AUTH_FAILED: {
    what: 'The name or the password of user “{user}” is wrong.',
    next: 'Correct them and try again.',
  },
  TOKEN_REFUSED: {
    what: '{endpoint} refused the token that user “{user}” got at sign-in.',
    next: 'Try again. If it keeps failing, check the members’ clocks, and that --auth-token has the same keys on all and a long enough TTL.',
  },
  PASSWORD_MISSING: {
    what: 'Quorate has no password for the user “{user}”.',
    next: 'Choose “Sign in…” under Cluster.',
  },
  SECRET_WITHHELD: {
    what: 'The saved password is not for {hosts}.',
    next: 'Type it again if you trust these servers.',
  },
  PRESET_FAILED: {
    what: 'The certificates in {folder} cannot be read: {reason}.',
    next: 'Check the preset and sudo in the connection’s settings, then save it to try again.',
  },
  AUTH_REQUIRED: {
    what: '{endpoint} requires a user and a password.',
    next: 'Enter them in the settings of a connection to this cluster.',
  },
  CERTIFICATE_USER_UNKNOWN: {
    what: '{endpoint} has no user “{user}”, which the certificate names.',
    next: 'Sign in with a password, choose another certificate, or ask for a user “{user}”.',
  },
  PERMISSION_DENIED: {
    what: 'User “{user}” is not allowed to {action}.',
    nobody: 'The certificate’s user is not allowed to {action}.',
    status:
      'It answers but does not show this user its status: from 3.5.28 on, etcd 3.5 shows it only to the role “root”.',
    nextStatus: 'Keys, watches and leases work as far as the user’s roles allow.',
    next: 'Ask for a role that allows it, or connect as another user.',
    nextNone: 'Ask for a role that covers these keys, or connect as another user.',
    nextParts: 'Here this user can only {permitted}. Ask for another role, or connect as another user.',
  },
};
