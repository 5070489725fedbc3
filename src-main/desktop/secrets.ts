import { safeStorage } from 'electron';
import type { OpenSecrets, Secrets } from '../base/host/capabilities';

/** The interface of Electron before 36, which blocks the main thread while it waits for the system's store. */
interface WaitingStorage {
  isEncryptionAvailable(): boolean;
  encryptString(text: string): Buffer;
  decryptString(sealed: Buffer): string;
}

/** The system may first ask the user to unlock its store. Milliseconds. */
const OPEN_LIMIT_MS = 30_000;

/** On Linux, Chromium begins a ciphertext with this when it found no keyring and used its built-in, public key. */
const PUBLIC_KEY_MARK = 'v10';

/**
 * The system's own secret store: Keychain, Credential Manager, or the desktop's keyring. null when the desktop is known to
 * have none. Does not open it yet.
 */
export function systemSecrets(platform = process.platform): OpenSecrets | null {
  if (platform === 'linux' && safeStorage.getSelectedStorageBackend() === 'basic_text') return null;
  return () => withinLimit(openStore(platform));
}

async function openStore(platform: NodeJS.Platform): Promise<Secrets | null> {
  const secrets = 'encryptStringAsync' in safeStorage ? await asyncSecrets() : waitingSecrets(safeStorage);
  if (secrets === null || platform !== 'linux') return secrets;
  const sample = Buffer.from(await secrets.encrypt('sample'), 'base64');
  return sample.toString('latin1').startsWith(PUBLIC_KEY_MARK) ? null : secrets;
}

async function asyncSecrets(): Promise<Secrets | null> {
  if (!(await safeStorage.isAsyncEncryptionAvailable())) return null;
  return {
    encrypt: async (text) => (await safeStorage.encryptStringAsync(text)).toString('base64'),
    decrypt: async (sealed) => (await safeStorage.decryptStringAsync(Buffer.from(sealed, 'base64'))).result,
  };
}

function waitingSecrets(storage: WaitingStorage): Secrets | null {
  if (!storage.isEncryptionAvailable()) return null;
  return {
    encrypt: (text) => Promise.resolve(storage.encryptString(text).toString('base64')),
    decrypt: (sealed) =>
      Promise.resolve(Buffer.from(sealed, 'base64')).then((bytes) => storage.decryptString(bytes)),
  };
}

function withinLimit<T>(opening: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('the secret store did not answer')), OPEN_LIMIT_MS);
  });
  return Promise.race([opening, late]).finally(() => clearTimeout(timer));
}
