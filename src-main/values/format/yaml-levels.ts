import { tooDeepAt } from '@shared/values/yaml-depth';
import { Misfit } from './format';

/** The library fills the main thread's stack at about 800 levels. */
const DEEPEST = 400;

/** Throws `Misfit` for YAML that nests too deeply to be parsed safely. */
export function checkYamlLevels(text: string): void {
  const at = tooDeepAt(text, DEEPEST);
  if (at !== null) throw new Misfit(at);
}
