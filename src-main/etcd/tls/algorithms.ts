import type { SecureContextOptions } from 'node:tls';

/** etcd accepts P-521 and Ed25519 keys, but Electron's BoringSSL does not offer them by default. The rest of the list is its default. */
export const ALGORITHMS: SecureContextOptions =
  'electron' in process.versions
    ? {
        sigalgs: [
          ...['ecdsa_secp256r1_sha256', 'rsa_pss_rsae_sha256', 'rsa_pkcs1_sha256'],
          ...['ecdsa_secp384r1_sha384', 'rsa_pss_rsae_sha384', 'rsa_pkcs1_sha384'],
          ...['ecdsa_secp521r1_sha512', 'rsa_pss_rsae_sha512', 'rsa_pkcs1_sha512'],
          ...['ed25519', 'rsa_pkcs1_sha1'],
        ].join(':'),
      }
    : {};
