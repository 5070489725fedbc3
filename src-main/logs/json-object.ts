import { isJson } from '@shared/values/json';
import { type JsonMember, membersOf } from '../base/json-members';

/** The members of the JSON object in `text`, in order, with unparsed values; null when `text` is not valid JSON or not an object. */
export function topLevelMembers(text: string): readonly JsonMember[] | null {
  return text.startsWith('{') && text.trimEnd().endsWith('}') && isJson(text) ? membersOf(text) : null;
}
