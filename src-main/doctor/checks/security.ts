import { ROOT } from '@shared/contract/access';
import type { FailureValue } from '@shared/contract/base/failures';
import { hasTls } from '@shared/contract/connection-spec';
import type { CertificateReport } from '@shared/contract/connections';
import type { Evidence } from '@shared/contract/doctor';
import { daysLeft, RENEW_DAYS } from '@shared/etcd/certificate-days';
import { covers } from '@shared/key-ranges';
import { mergeRanges } from '../../etcd/ranges';
import type { Accounts, Facts, ServerCertificate } from '../facts/facts';
import { isPrivate } from '../facts/security';
import { answered, type Check, seen, started, untold } from './check';

/** A certificate with fewer days left is critical. */
const URGENT_DAYS = 7;
const EVERY_KEY = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

export const certificates: Check = (facts) => {
  if (!facts.hasTls) return 'noTls';
  const judge = ({ role, subject, expiresAt: date }: CertificateReport, member = '') => {
    const [name, count] = [member || subject, daysLeft(date, facts.now)];
    if (count < 0) return seen('critical', 'expired', { name, date });
    const level = count < URGENT_DAYS ? 'critical' : count < RENEW_DAYS ? 'warning' : 'ok';
    return seen(level, `${role}Valid`, { name, date, count });
  };
  return [
    ...eachServer(facts, 'CERTIFICATE_EXPIRED', judge),
    ...answered(facts.ownCertificates, (own) => own.map((each) => judge(each))),
  ];
};

export const certificateNames: Check = (facts) => {
  if (!facts.hasTls) return 'noTls';
  return eachServer(facts, 'CERTIFICATE_OTHER_NAME', ({ names, missing }, member) =>
    missing.length > 0
      ? seen('warning', 'nameMissing', { member, names: [...missing] })
      : seen('ok', 'names', { member, names: [...names] }),
  );
};

/** Judges each member's certificate. One that was refused with that code is critical. */
function eachServer(
  facts: Facts,
  refusal: FailureValue['code'],
  judge: (certificate: ServerCertificate, member: string) => Evidence,
): Evidence[] {
  return started(facts).flatMap((member) => {
    const failure = member.row?.failure;
    if (failure?.code === refusal) return seen('critical', 'failed', { failure });
    if (!member.answers) return untold(member);
    const { certificate } = member.answers;
    if (certificate === 'plain') return [];
    return certificate
      ? judge(certificate, member.name)
      : seen('unknown', 'noCertificate', { member: member.name });
  });
}

export const tls: Check = ({ exposed, skipsVerify, cluster }) => {
  if (cluster.health.up === 0) return [];
  const plain = exposed.filter((url) => !hasTls(url));
  const peers = (cluster.list ?? []).flatMap(({ peerUrls }) => peerUrls);
  const plainPeers = peers.filter((url) => !hasTls(url) && !isPrivate(url));
  const found = [
    ...(plain.length > 0 ? [seen('warning', 'plain', { names: plain })] : []),
    ...(plainPeers.length > 0 ? [seen('warning', 'plainPeers', { names: plainPeers })] : []),
    ...(skipsVerify && exposed.some(hasTls) ? [seen('warning', 'unverified')] : []),
  ];
  return found.length > 0 ? found : [seen('ok', exposed.length === 0 ? 'onThisMachine' : 'encrypted')];
};

export const auth: Check = ({ gate, exposed }) =>
  answered(gate, (kind) => {
    if (kind === 'users') return [seen('ok', 'authOn')];
    if (exposed.length === 0) return [seen('ok', 'onThisMachine')];
    const open = kind === 'none' ? [...exposed] : exposed.filter((url) => !hasTls(url));
    return [open.length > 0 ? seen('warning', 'authOff', { names: open }) : seen('ok', 'clientCertificates')];
  });

export const roles: Check = ({ gate, accounts }) => {
  if (gate && 'value' in gate && gate.value !== 'users') return 'noAuth';
  return accounts ? answered(accounts, wideRoles) : answered(gate, () => []);
};

function wideRoles({ isComplete, users, roles: all }: Accounts): Evidence[] {
  const wide = all.filter(
    ({ name, permissions }) =>
      name !== ROOT && mergeRanges(permissions).some((range) => covers(range, EVERY_KEY)),
  );
  const found = wide.map(({ name }) => {
    const names = users.flatMap((user) => (user.roles.includes(name) ? user.name : []));
    return names.length > 0
      ? seen('warning', 'wideRole', { name, names })
      : seen('warning', 'unusedWideRole', { name });
  });
  if (!isComplete) return [...found, seen('unknown', 'ownRolesOnly')];
  return found.length > 0 ? found : [seen('ok', 'noWideRole')];
}
