import type { Language } from '@shared/language';
import type { AppInfo } from '@shared/contract/app';
import type { Launcher } from '../programs/launcher';

/** The system's own secret store, if the host can reach one. Takes and returns text. */
export interface Secrets {
  encrypt(text: string): Promise<string>;
  /** Fails when the store is locked or has lost its key. */
  decrypt(sealed: string): Promise<string>;
}

/**
 * Opens the store, which may ask the user. Resolves to null when no store protects secrets from someone who can read the disk.
 * Fails when the store does not answer.
 */
export type OpenSecrets = () => Promise<Secrets | null>;

/** What the host can do for the engine. */
export interface HostCapabilities {
  /** The user's language, where the host knows it better than the locale does. */
  readonly language?: Language;
  readonly kind: AppInfo['host'];
  /** The app's version. */
  readonly version: string;
  /** Shows a folder in the system's file manager; null when the host has none. */
  readonly openFolder: ((path: string) => Promise<void>) | null;
  /**
   * Lets the user choose a file in the system's dialog; null when the host has none. Resolves to null when the
   * user cancels. With `saveAs`, it asks where to save a file of that name.
   */
  readonly pickFile: ((title: string, saveAs?: string) => Promise<string | null>) | null;
  /** Starts the app's helper threads and processes. */
  readonly launcher: Launcher;
  /** Whether windows may have a terminal. */
  readonly terminal: boolean;
  /** Null when the host has no secret store. */
  readonly secrets: OpenSecrets | null;
}

/** What quitting would interrupt or lose. The desktop host asks the user first. */
export type Risk =
  /** Jobs in the middle of changing a cluster. */
  | { readonly kind: 'jobs'; readonly count: number }
  /** Terminals in which a command runs. */
  | { readonly kind: 'commands'; readonly count: number }
  /** The names of clusters that would stop, although their processes may have the last copy of deleted data. */
  | { readonly kind: 'lastCopies'; readonly names: readonly string[] };
