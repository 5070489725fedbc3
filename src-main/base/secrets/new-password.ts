import { randomBytes } from 'node:crypto';

/** 128 random bits as letters and digits, which no shell, URL or `.env` file needs quoted. */
export function newPassword(): string {
  return randomBytes(16).toString('hex');
}
