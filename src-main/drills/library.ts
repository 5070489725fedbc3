import { existsSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { DrillScript } from '@shared/contract/drill-script';
import { type DrillResult, type ListedDrill, MAX_DRILL_LENGTH } from '@shared/contract/drills';
import { failureOf } from '../base/failure';
import { writeAtomically } from '../base/files/atomic-file';
import { withFileFailures } from '../base/files/file-failure';
import { assertFolderIsOurs } from '../base/files/own-folder';
import { readBytes } from '../base/files/regular-file';
import { textOfFile } from '../base/files/text-file';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { PRIVATE_FOLDER } from '../base/files/modes';
import { builtIn } from './built-in';
import { groupOf, secondsOf } from './catalogue';
import { readDrill } from './read-drill';
import { digestOf, DrillResults } from './results';
import { slugOf } from './slug';

/** The text of a drill's file. Throws NOT_TEXT, or as `fileFailure`. */
export async function readDrillFile(path: string): Promise<string> {
  // A character takes up to three bytes.
  return textOfFile(await withFileFailures(path, 'read', () => readBytes(path, 3 * MAX_DRILL_LENGTH)), path);
}

/** The drills that are built in, and the user's own: YAML files in one folder, whose names are their IDs. */
export class DrillLibrary {
  readonly #folder: string;
  readonly #all = new LiveValue<ListedDrill[]>([]);
  readonly #openResults: () => DrillResults;
  #opened: DrillResults | undefined;

  constructor(dataFolder: string, log: Log) {
    this.#folder = join(dataFolder, 'drills');
    this.#openResults = () => new DrillResults(join(dataFolder, 'drill-results.json'), log);
  }

  /** Read at the first use, so that the app's start does not wait for it. */
  get #results(): DrillResults {
    return (this.#opened ??= this.#openResults());
  }

  /** Reads the folder again. */
  async list(): Promise<Live<ListedDrill[]>> {
    const found: ListedDrill[] = [];
    const add = async (id: string, yaml: string, path: string | null) => {
      const { script } = await readDrill(yaml);
      const facts = script && {
        title: script.title,
        seconds: secondsOf(script),
        last: this.#results.of(id, script),
      };
      found.push({ ...unread(id, path), yaml, ...facts });
    };
    for (const [id, yaml] of builtIn) await add(id, yaml, null);
    for (const id of await readdir(this.#folder).catch(() => [])) {
      const path = join(this.#folder, id);
      if (!/\.ya?ml$/.test(id)) continue;
      const read = await readDrillFile(path).catch(failureOf);
      if (typeof read === 'string') await add(id, read, path);
      else if (read.code === 'NOT_TEXT') found.push({ ...unread(id, path), failure: read });
    }
    this.#all.value = found;
    return this.#all;
  }

  /** Returns the ID under which it is saved: see the contract. Throws as `fileFailure`. */
  async save(id: string, before: string, yaml: string): Promise<string> {
    const same = (await this.list()).value.find((each) => each.id === id && each.yaml === before);
    const title = (await readDrill(yaml)).script?.title ?? '';
    assertFolderIsOurs(this.#folder);
    const path = await withFileFailures(this.#folder, 'write', async () => {
      await mkdir(this.#folder, { recursive: true, mode: PRIVATE_FOLDER });
      const file = same?.path ?? unusedPath(join(this.#folder, slugOf(title)));
      writeAtomically(file, yaml);
      return file;
    });
    await this.list();
    return basename(path);
  }

  /** Keeps a run's result as the drill's last. A run of an edit that is not saved says nothing about the drill. */
  async record(id: string, ran: DrillScript, result: DrillResult): Promise<void> {
    const { script } = await readDrill(this.#all.value.find((each) => each.id === id)?.yaml ?? '');
    if (!script || digestOf(script) !== digestOf(ran)) return;
    this.#results.keep(id, script, result);
    this.#all.value = this.#all.value.map((each) => (each.id === id ? { ...each, last: result } : each));
  }

  /** Deletes one of the user's own. Throws as `fileFailure`. */
  async remove(id: string): Promise<void> {
    const path = this.#all.value.find((each) => each.id === id)?.path;
    if (!path) return;
    assertFolderIsOurs(path);
    await withFileFailures(path, 'delete', () => rm(path, { force: true }));
    this.#results.forget(id);
    await this.list();
  }
}

function unread(id: string, path: string | null): ListedDrill {
  return { id, yaml: '', path, title: id, group: groupOf(id), seconds: null, last: null };
}

function unusedPath(stem: string): string {
  let number = 1;
  while (existsSync(`${stem}-${number}.yaml`)) number++;
  return `${stem}-${number}.yaml`;
}
