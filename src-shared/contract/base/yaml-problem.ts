import * as v from 'valibot';
import { count } from './numbers';

const common = [
  'syntax',
  'duplicate',
  'unknown',
  'missing',
  'choice',
  'min',
  'max',
  'whole',
  'boolean',
  'text',
  'list',
  'fields',
  'empty',
  'too-long',
  'too-many',
  'value',
] as const;
const ofDrills = [
  'action',
  'one-action',
  'repeat',
  'not-a-drill',
  'too-complex',
  'too-many-actions',
] as const;
const ofClusterFiles = [
  'not-a-cluster',
  'absent',
  'too-large',
  'too-deep',
  'documents',
  'tag',
  'alias',
  'version',
  'flag',
  'not-a-flag',
  'escape',
  'empty-name',
  'range',
  'no-role',
  'root-role',
  'auth-off',
  'no-file',
  'no-format',
  'no-folder',
  'no-variable',
] as const;

/**
 * What is wrong in a YAML file that a user wrote. `from` and `to` count characters, `line` counts from 1; `detail` is the
 * parser's text, what is allowed, or what was found.
 */
export const yamlProblem = v.object({
  kind: v.picklist([...common, ...ofDrills, ...ofClusterFiles]),
  field: v.string(),
  detail: v.string(),
  from: count,
  to: count,
  line: count,
});
export type YamlProblem = v.InferOutput<typeof yamlProblem>;
