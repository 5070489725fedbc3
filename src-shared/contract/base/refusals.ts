import type { FailureCode } from './failures';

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
