import { truncated } from '../../base/bytes/truncate';
import { fieldOf, MAX_PARSED } from '../../base/search/json-field';
import { maskedValue, NO_KEY } from '../../base/secrets/verdict';
import { yamlFieldsAt } from './yaml-fields';

/** The start of each JSON or YAML field of a content, with secrets masked; null for one that it lacks. */
export function fieldsAt(paths: readonly string[]): (content: Buffer, key?: Uint8Array) => (string | null)[] {
  const [readers, readYaml] = [paths.map(fieldOf), yamlFieldsAt(paths)];
  return (content, key = NO_KEY) => {
    const masked = Buffer.from(content.length > MAX_PARSED ? '' : (maskedValue(key, content) ?? content));
    const isJson = /^\s*([[{]|$)/.test(masked.toString('latin1', 0, 8));
    const fields = isJson ? readers.map((read) => read(masked)) : readYaml(masked.toString());
    return fields.map((field) => field && truncated(field.toString()));
  };
}
