import type { FailureCode } from './failures';
import { routeFailures } from './failures-of-routes';

const OF_USER: ReadonlySet<FailureCode> = new Set([
  'AUTH_REQUIRED',
  'AUTH_FAILED',
  'PASSWORD_MISSING',
  'CERTIFICATE_USER_UNKNOWN',
]);

/** Whether another user name or password can fix a failure. */
export function needsSignIn(code: FailureCode): boolean {
  return OF_USER.has(code);
}

/** Whether a call failed because of its user. It fails at every member until a person changes the sign-in or the roles. */
export function isAccessDenied(code: FailureCode): boolean {
  return needsSignIn(code) || code === 'PERMISSION_DENIED';
}

const OF_ENDPOINT: ReadonlySet<FailureCode> = new Set([
  'NOT_ETCD',
  'TLS_MISMATCH',
  'TLS_TOO_OLD',
  'CERTIFICATE_OTHER_NAME',
  'CERTIFICATE_EXPIRED',
  'CERTIFICATE_UNTRUSTED',
  'CERTIFICATE_REFUSED',
  'CERTIFICATE_UNREADABLE',
  'CERTIFICATE_KEY_MISMATCH',
  'CLIENT_CERTIFICATE_REQUIRED',
  'CLIENT_CERTIFICATE_REFUSED',
  'PRESET_FAILED',
]);

/** The route does not lead to the endpoint now, but may do so again by itself. */
export const ROUTE_DOWN: ReadonlySet<FailureCode> = new Set([
  'ROUTE_UNREACHABLE',
  'ROUTE_TARGET_UNREACHABLE',
  'ROUTE_PROGRAM_FAILED',
]);

/** Whether an endpoint takes no call until a person changes the address, the route or the TLS settings. */
export function isMisconfigured(code: FailureCode): boolean {
  return OF_ENDPOINT.has(code) || (code in routeFailures && !ROUTE_DOWN.has(code));
}

/** Whether the endpoint takes no call at all for now, although nothing says that it is down. */
export function isUnusable(code: FailureCode): boolean {
  return code === 'NO_LEADER' || isMisconfigured(code) || ROUTE_DOWN.has(code);
}

/** Whether a failed call may have cost as much as a successful one. A call that failed in an outage has only waited. */
export function mayHaveCost(code: FailureCode): boolean {
  return code === 'ANSWER_UNREADABLE' || code === 'ANSWER_TOO_LARGE' || code === 'ETCD_ERROR';
}
