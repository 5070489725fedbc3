import { join } from 'node:path';
import type { Preferences } from '@shared/contract/settings';
import * as v from 'valibot';
import { errorText } from '../base/failure';
import { FileFormat } from '../base/files/file-format';
import { StoredFile } from '../base/files/stored-file';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';

/** `preferences.json`. To change it, see `FileFormat`. */
const format = FileFormat.first(v.object({ items: v.record(v.string(), v.string()) }));

/** Dragging a splitter changes a preference at every frame, so changes are written together. Milliseconds. */
const WRITE_AFTER_MS = 200;

/** What windows remember between starts, in the data folder. The engine does not interpret it. */
export class PreferencesStore implements Disposable {
  readonly #file: StoredFile<{ items: Preferences }>;
  readonly #items: LiveValue<Preferences>;
  readonly #log: Log;
  #isSaved = true;
  #timer: NodeJS.Timeout | undefined;

  constructor(dataFolder: string, log: Log) {
    const path = join(dataFolder, 'preferences.json');
    this.#file = new StoredFile({ path, format, what: 'preferences', log });
    this.#items = new LiveValue(this.#file.content?.items ?? {});
    this.#log = log;
  }

  get state(): Live<Preferences> {
    return this.#items;
  }

  /** Sets a preference, or removes it with null. A write that fails is repeated at the next change, and at the end. */
  set(name: string, value: string | null): void {
    const others = Object.entries(this.#items.value).filter(([each]) => each !== name);
    this.#items.value = Object.fromEntries(value === null ? others : [...others, [name, value]]);
    this.#isSaved = false;
    this.#timer ??= setTimeout(() => this.#write(), WRITE_AFTER_MS);
  }

  dispose(): void {
    this.#write();
  }

  #write(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#isSaved) return;
    try {
      this.#file.write({ items: this.#items.value });
      this.#isSaved = true;
    } catch (error) {
      this.#log.warn('the preferences could not be saved', { reason: errorText(error) });
    }
  }
}
