export default {
  group: 'Your program',
  form: 'Format',
  file: 'File',
  command: 'Command',
  run: 'Then run',
  copy: 'Copy',
  copyOf: 'Copy: {what}',
  save: 'Save',
  saveAll: 'Save all {n} files',
  connect: {
    button: 'Connect',
    hint: 'The endpoints, a .env file and a short program for this cluster',
    action: 'Connect your program…',
    title: 'Connect your program to {name}',
    text: 'Take the settings, a .env file, or a short program that reads one key.',
    endpoints: 'Endpoints',
    ca: 'CA certificate',
    certificate: 'Client certificate',
    key: 'Client key',
    serverName: 'Server name',
    namespace: 'Namespace',
    user: 'User',
    password: 'Password',
    withPassword: 'Include the password',
  },
  export: {
    action: 'Export as…',
    command: 'Export cluster as Compose file, script or systemd units…',
    title: 'Export {name}',
    text: 'The same size, version, tuning and security, without Quorate. The files hold no passwords or private keys.',
    compose: 'Compose file',
    script: 'Shell script',
    systemd: 'systemd units',
  },
  note: {
    tunnel: 'Your program cannot use Quorate’s route. Keep this tunnel open: these endpoints are its ends.',
    proxy:
      'Quorate reaches these endpoints through the proxy {address}. Run your program where it reaches them directly, or give it the proxy yourself.',
    preset:
      'The certificates are on the SSH host. Copy {files} to your program’s folder as ca.crt, client.crt and client.key.',
    encryptedKey:
      'The client key has a passphrase, which your program cannot use. Write a copy without it in the program’s folder:',
    javaKey:
      'Java reads a key only as PKCS #8. Write such a copy in the program’s folder, and do not set ETCDCTL_KEY to the original:',
    copies:
      'Quorate keeps the certificates that you pasted or dropped, and deletes them with the connection. Copy them to keep them.',
    alwaysVerifies:
      'This library always verifies the server’s certificate. Set ETCDCTL_CACERT to the certificate of its CA.',
    password: 'The program reads the password from ETCDCTL_PASSWORD.',
    notForEtcdctl:
      'etcdctl does not read ETCD_PREFIX or ETCD_SERVER_NAME. Your program must apply them, as the programs here do.',
    socket:
      'Of these programs, only the one in Go connects to a Unix socket. The others need an endpoint with a host and a port.',
    nameWithUser:
      'Node’s library ignores the server name when it signs in. It needs endpoints under a name that the certificate has.',
    binaryNamespace:
      'The namespace is not plain text, so no variable can hold it. Write its bytes into your program.',
    samePorts: 'The ports are the same, so stop the cluster in Quorate first.',
    noKeys:
      'Keys, users and roles are not included. To bring the keys, export them first, and import them into the new cluster: see “quorate export” and “quorate import”.',
    extraFlags: 'The extra flags are copied as they are. Files that they name are not included.',
  },
};
