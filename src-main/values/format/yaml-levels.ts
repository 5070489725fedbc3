import { tooDeepAt } from '@shared/values/yaml-depth';
import { EncodeError } from './format';

/** The library fills the main thread's stack at about 800 levels. */
const MAX_DEPTH = 400;

/** Throws `EncodeError` for YAML that nests too deeply to be parsed safely. */
export function checkYamlLevels(text: string): void {
  const at = tooDeepAt(text, MAX_DEPTH);
  if (at !== null) throw new EncodeError(at);
}
