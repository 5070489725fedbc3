import { expect, it, vi } from 'vitest';
import { silentLog } from '../../base/log';
import { SecretStore } from './secret-store';

/** A store that decrypts when `unlock` is called. */
function slow(): { secrets: SecretStore; unlock: () => void } {
  let unlock = (): void => undefined;
  const unlocked = new Promise<void>((resolve) => (unlock = resolve));
  const system = {
    encrypt: (text: string) => Promise.resolve(text),
    decrypt: (sealed: string) => unlocked.then(() => sealed),
  };
  return { secrets: new SecretStore(() => Promise.resolve(system), silentLog), unlock };
}

const holding = (sealed: string) => ({ id: 'c1', secrets: { pin: sealed } });

it('a secret that is set while the old one is decrypted stays', async () => {
  const { secrets, unlock } = slow();
  const got = secrets.get(holding('old'), 'pin');
  secrets.set('c1', { pin: 'new' });
  unlock();
  expect(await got).toBe('old');
  expect(await secrets.get(holding('old'), 'pin')).toBe('new');
});

it('a secret that is forgotten while it is decrypted is not kept', async () => {
  const { secrets, unlock } = slow();
  const got = secrets.get(holding('old'), 'pin');
  secrets.forget('c1');
  unlock();
  await got;
  expect(secrets.has({ id: 'c1', secrets: {} }, 'pin')).toBe(false);
});

const store = { encrypt: () => Promise.resolve('sealed'), decrypt: () => Promise.resolve('plain') };

it('the store is opened at its first use, and only once', async () => {
  const open = vi.fn(() => Promise.resolve(store));
  const secrets = new SecretStore(open, silentLog);
  expect(secrets.has(holding('sealed'), 'pin')).toBe(true);
  expect(await secrets.getAll(holding('sealed'), ['other'])).toEqual({});
  expect(await secrets.seal({})).toEqual({});
  expect(open).not.toHaveBeenCalled();
  expect(await secrets.get(holding('sealed'), 'pin')).toBe('plain');
  expect(await secrets.seal({ pin: 'plain' })).toEqual({ pin: 'sealed' });
  expect(open).toHaveBeenCalledOnce();
});

it('a store that did not answer is asked again', async () => {
  const open = vi.fn(() => Promise.resolve(store)).mockRejectedValueOnce(new Error('late'));
  const secrets = new SecretStore(open, silentLog);
  expect([await secrets.seal({ pin: 'plain' }), secrets.kept.value]).toEqual([{}, false]);
  expect([await secrets.seal({ pin: 'plain' }), secrets.kept.value]).toEqual([{ pin: 'sealed' }, true]);
});
