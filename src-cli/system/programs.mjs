import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';

/**
 * The absolute path of the first of these programs on PATH, or null.
 * @param {readonly string[]} names @param {NodeJS.ProcessEnv} [env]
 * @returns {string | null}
 */
export function onPath(names, env = process.env) {
  const folders = (env.PATH ?? '').split(delimiter).filter(isAbsolute);
  return (
    names.flatMap((name) => folders.map((folder) => join(folder, program(name)))).find(isProgram) ?? null
  );
}

/** A program's file name on this system. */
function program(/** @type {string} */ name) {
  return process.platform === 'win32' ? `${name}.exe` : name;
}

export function isProgram(/** @type {string} */ file) {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
