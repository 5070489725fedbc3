import { createHash } from 'node:crypto';
import type { DrillScript } from '@shared/contract/drill-script';
import { type DrillResult, drillResult } from '@shared/contract/drills';
import * as v from 'valibot';
import { errorText } from '../base/failure';
import { FileFormat } from '../base/files/file-format';
import { StoredFile } from '../base/files/stored-file';
import type { Log } from '../base/log';

const entry = v.object({ id: v.string(), digest: v.string(), result: drillResult });
type Entry = v.InferOutput<typeof entry>;

/** `drill-results.json`. To change it, see `FileFormat`. */
const format = FileFormat.first(v.object({ results: v.array(entry) }));

/** Stands for what a drill does. Its words are left out, so that a result outlasts a new wording or another language. */
export function digestOf(script: DrillScript): string {
  const deeds = JSON.stringify(script, (name, value: unknown) =>
    ['title', 'about', 'say'].includes(name) ? undefined : value,
  );
  return createHash('sha256').update(deeds).digest('hex');
}

/** The last result of each drill, in the data folder. */
export class DrillResults {
  readonly #file: StoredFile<{ results: Entry[] }>;
  readonly #log: Log;
  #entries: Entry[];

  /** Throws as `StoredFile`. */
  constructor(path: string, log: Log) {
    this.#file = new StoredFile({ path, format, what: 'results', log });
    this.#entries = this.#file.content?.results ?? [];
    this.#log = log;
  }

  /** Null when the drill has not run since its steps or settings changed. */
  of(id: string, script: DrillScript): DrillResult | null {
    const found = this.#entries.find((each) => each.id === id);
    return found?.digest === digestOf(script) ? found.result : null;
  }

  keep(id: string, script: DrillScript, result: DrillResult): void {
    this.#replace(id, [{ id, digest: digestOf(script), result }]);
  }

  forget(id: string): void {
    if (this.#entries.some((each) => each.id === id)) this.#replace(id, []);
  }

  /** A result that cannot be saved lasts until the app quits. */
  #replace(id: string, entries: readonly Entry[]): void {
    this.#entries = [...this.#entries.filter((each) => each.id !== id), ...entries];
    try {
      this.#file.write({ results: this.#entries });
    } catch (error) {
      this.#log.warn('the results of drills could not be saved', { reason: errorText(error) });
    }
  }
}
