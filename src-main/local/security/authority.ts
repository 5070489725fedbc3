// The certificate library needs this before it is loaded.
import 'reflect-metadata';
import { createPublicKey, generateKeyPairSync, type KeyObject, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import * as x509 from '@peculiar/x509';

export interface CertificatePlan {
  /** The common name, which etcd takes as the user of a client. */
  readonly name: string;
  readonly from: Date;
  readonly until: Date;
}

export interface IssuedPlan extends CertificatePlan {
  /** The names and IP addresses that a server's certificate is for. */
  readonly hosts: readonly string[];
  /** Its extended key usages, each an OID. */
  readonly usages: readonly string[];
}

/** A certificate and its private key, both as PEM. */
export interface KeyedCertificate {
  readonly certificate: string;
  readonly key: string;
}

export const FOR_SERVERS: string = x509.ExtendedKeyUsage.serverAuth;
export const FOR_CLIENTS: string = x509.ExtendedKeyUsage.clientAuth;

/** A certificate authority with a P-256 key. The library is large, so load this file with `import()`. */
export class Authority {
  private constructor(
    readonly own: KeyedCertificate,
    private readonly issuer: Issuer,
  ) {}

  static async create(plan: CertificatePlan): Promise<Authority> {
    const issuer = { name: plan.name, key: newKey() };
    const own = await sign(issuer, plan, issuer.key, [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
    ]);
    return new Authority(own, issuer);
  }

  /** `key` is the private key of the new certificate. */
  issue(plan: IssuedPlan, key = newKey()): Promise<KeyedCertificate> {
    const names = plan.hosts.map((value) => ({ type: isIP(value) ? x509.IP : x509.DNS, value }) as const);
    return sign(this.issuer, plan, key, [
      new x509.ExtendedKeyUsageExtension([...plan.usages]),
      ...(names.length > 0 ? [new x509.SubjectAlternativeNameExtension(names)] : []),
    ]);
  }
}

interface Issuer {
  readonly name: string;
  readonly key: KeyObject;
}

const ECDSA = { name: 'ECDSA', namedCurve: 'P-256' };

function newKey(): KeyObject {
  return generateKeyPairSync('ec', { namedCurve: ECDSA.namedCurve }).privateKey;
}

async function sign(
  issuer: Issuer,
  { name, from, until }: CertificatePlan,
  key: KeyObject,
  extensions: readonly x509.Extension[],
): Promise<KeyedCertificate> {
  const issuerKey = issuer.key.export({ type: 'pkcs8', format: 'der' });
  const certificate = await x509.X509CertificateGenerator.create({
    subject: nameOf(name),
    issuer: nameOf(issuer.name),
    notBefore: from,
    notAfter: until,
    publicKey: publicOf(key),
    signingKey: await webcrypto.subtle.importKey('pkcs8', issuerKey, ECDSA, false, ['sign']),
    // Strict clients, such as Python's, refuse a certificate without the two identifiers.
    extensions: [
      await x509.SubjectKeyIdentifierExtension.create(publicOf(key)),
      await x509.AuthorityKeyIdentifierExtension.create(publicOf(issuer.key)),
      ...extensions,
    ],
  });
  return {
    certificate: `${certificate.toString('pem')}\n`,
    key: key.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}

function publicOf(key: KeyObject): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(createPublicKey(key).export({ type: 'spki', format: 'der' }));
}

/** In this form the library reads no escapes in the text. */
function nameOf(commonName: string): x509.Name {
  return new x509.Name([{ CN: [{ utf8String: commonName }] }]);
}
