import { truncated } from '../../base/bytes/truncate';
import { fieldInText, MAX_PARSED, mayBeJson } from '../../base/search/json-field';
import { maskedValue, NO_KEY } from '../../base/secrets/verdict';
import { yamlFieldsAt } from './yaml-fields';

/** The start of each JSON or YAML field of a content, with secrets masked; null for one that it lacks. */
export function fieldsAt(paths: readonly string[]): (content: Buffer, key?: Uint8Array) => (string | null)[] {
  const read = readerOf(paths);
  return (content, key = NO_KEY) => {
    const masked = content.length > MAX_PARSED ? '' : (maskedValue(key, content) ?? content.toString());
    return read(masked).map((field) => field && truncated(field));
  };
}

/** All of one such field, with its secrets. */
export function wholeFieldAt(path: string): (content: Buffer) => Uint8Array | null {
  const read = readerOf([path]);
  return (content) => {
    const [field = null] = content.length > MAX_PARSED ? [] : read(content.toString());
    return field === null ? null : new TextEncoder().encode(field);
  };
}

function readerOf(paths: readonly string[]): (text: string) => (string | null)[] {
  const [readers, readYaml] = [paths.map(fieldInText), yamlFieldsAt(paths)];
  return (text) => (mayBeJson(text) ? readers.map((read) => read(text)) : readYaml(text));
}
