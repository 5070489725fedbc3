/** Failures of SSH hosts, proxies and port forwards. */
export default {
  ROUTE_UNREACHABLE: {
    what: '{hop} cannot be reached: {reason}.',
    next: 'Check its address and port, and your network or VPN.',
  },
  ROUTE_TARGET_UNREACHABLE: {
    what: '{hop} cannot reach {target}: {detail}.',
    next: 'Write the address as it is seen from there, and check that the server is running.',
  },
  ROUTE_FORBIDDEN: {
    what: '{hop} does not allow connections to {target}.',
    next: 'Ask its administrator to allow forwarding to this address and port.',
  },
  ROUTE_HANDSHAKE_FAILED: {
    what: 'The handshake with {hop} failed: {detail}.',
    next: 'Check the port and the kind of route. For an SSH host, try the system’s ssh.',
  },
  ROUTE_PASSWORD_MISSING: {
    what: 'The password for {hop} is missing.',
    next: 'Enter it in the connection’s settings.',
  },
  ROUTE_PASSWORD_REFUSED: {
    what: '{hop} refused the user or the password.',
    next: 'Correct them in the connection’s settings. Quorate does not try this password again by itself.',
  },
  ROUTE_NEEDS_SSH: {
    what: 'Only an SSH route can reach a file or a Unix socket on another machine.',
    next: 'Connect through SSH.',
  },
  ROUTE_PROGRAM_MISSING: {
    what: '{program} was not found.',
    next: 'Install it, and start Quorate with a PATH that includes it.',
  },
  ROUTE_PROGRAM_FAILED: {
    what: '{program} failed: {detail}.',
    next: 'Check that this runs in a terminal without a prompt: {command}',
  },
  PROXY_SIGN_IN_REQUIRED: {
    what: 'The proxy {hop} requires a user and a password.',
    next: 'Enter them in the connection’s settings.',
  },
  SSH_HOST_KEY_UNKNOWN: {
    what: 'The SSH host {host} is not known yet. Its {keyType} key has the fingerprint {fingerprint}.',
    next: 'Test the connection in its settings, and trust the key if this is the host’s fingerprint.',
  },
  SSH_HOST_KEY_CHANGED: {
    what: 'The key of the SSH host {host} has changed to {fingerprint}. Someone may be intercepting the connection.',
    next: 'Ask the host’s administrator. If the new key is right, remove the old one with ssh-keygen -R "{host}" -f "{path}" and test again.',
  },
  SSH_HOST_KEY_REVOKED: {
    what: 'The key {fingerprint} of the SSH host {host} is marked as revoked in line {line} of {path}.',
    next: 'Ask the host’s administrator for a new key.',
  },
  SSH_KEY_REFUSED: {
    what: '{hop} accepted none of your keys.',
    next: 'Check the user, and choose the key that the host knows.',
  },
  SSH_OTHER_SIGN_IN: {
    what: '{hop} asks for another way to sign in: {methods}.',
    next: 'Choose that way in the connection’s settings, or use the system’s ssh.',
  },
  SSH_NO_KEY: {
    what: 'There is no key to sign in to {hop} with.',
    next: 'Choose a key file, or add a key to your SSH agent with ssh-add.',
  },
  SSH_KEY_UNUSABLE: {
    what: 'The SSH key {path} cannot be used: {detail}.',
    next: 'Choose a private key in OpenSSH’s format. For a security key or a certificate, use the system’s ssh.',
  },
  SSH_KEY_PUBLIC: {
    what: '{path} is a public key.',
    next: 'Choose the private key, which has the same name without “.pub”.',
  },
  SSH_KEY_LOCKED: {
    what: 'The passphrase of the SSH key {path} is missing or wrong.',
    next: 'Enter it in the connection’s settings, or add the key to your SSH agent.',
  },
  SSH_CONFIG_UNSUPPORTED: {
    what: 'Quorate does not support {option} in your SSH configuration for {host}.',
    next: 'Connect through the system’s ssh.',
  },
};
