import { expect, it, vi } from 'vitest';
import { silentLog } from '../base/log';
import { Passwords } from './passwords';

/** Passwords whose store decrypts when `unlock` is called. */
function slow(): { passwords: Passwords; unlock: () => void } {
  let unlock = (): void => undefined;
  const unlocked = new Promise<void>((resolve) => (unlock = resolve));
  const secrets = {
    encrypt: (text: string) => Promise.resolve(text),
    decrypt: (sealed: string) => unlocked.then(() => sealed),
  };
  return { passwords: new Passwords(() => Promise.resolve(secrets), silentLog), unlock };
}

it('a password that is set while the old one is decrypted stays', async () => {
  const { passwords, unlock } = slow();
  const got = passwords.get('c1', 'old', 'alice');
  passwords.set('c1', 'new');
  unlock();
  expect(await got).toBe('old');
  expect(await passwords.get('c1', 'new', 'alice')).toBe('new');
});

it('a password that is forgotten while it is decrypted is not kept', async () => {
  const { passwords, unlock } = slow();
  const got = passwords.get('c1', 'old', 'alice');
  passwords.forget('c1');
  unlock();
  await got;
  expect(passwords.has('c1', null)).toBe(false);
});

const store = { encrypt: () => Promise.resolve('sealed'), decrypt: () => Promise.resolve('plain') };

it('the store is opened at its first use, and only once', async () => {
  const open = vi.fn(() => Promise.resolve(store));
  const passwords = new Passwords(open, silentLog);
  expect(passwords.has('c1', 'sealed')).toBe(true);
  await expect(passwords.get('c2', null, 'bob')).rejects.toMatchObject({ code: 'PASSWORD_MISSING' });
  expect(open).not.toHaveBeenCalled();
  expect(await passwords.get('c1', 'sealed', 'alice')).toBe('plain');
  expect(await passwords.seal('c2', 'plain')).toBe('sealed');
  expect(open).toHaveBeenCalledOnce();
});

it('a store that did not answer is asked again', async () => {
  const open = vi.fn(() => Promise.resolve(store)).mockRejectedValueOnce(new Error('late'));
  const passwords = new Passwords(open, silentLog);
  expect([await passwords.seal('c1', 'plain'), passwords.kept.value]).toEqual([null, false]);
  expect([await passwords.seal('c1', 'plain'), passwords.kept.value]).toEqual(['sealed', true]);
});
