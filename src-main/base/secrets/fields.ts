import { MASK } from '@shared/values/secrets';
import { maskValue, matchAt } from './field-values';
import { isSecretName, NAME_HINT } from './names';

/** The fields of a Kubernetes Secret that hold its data. kubectl keeps a copy of it in an annotation. */
const SECRET_FIELDS = ['data', 'stringData', 'annotations'];
const HINTS = new RegExp(NAME_HINT, 'gi');
const HINTS_IN_SECRET = new RegExp([NAME_HINT.source, ...SECRET_FIELDS].join('|'), 'gi');

/** With more, a text is hidden whole, because masking would block for long. */
const MAX_FIELDS = 5000;
const MAX_NAME_LENGTH = 100;
const NAME_CHARACTER = /[\w.-]/;
const REST_OF_NAME = /[\w.-]*/y;
/** JSON may have its value on the next line. */
const ASSIGNS = /\\*"\s*:\s*(?=[[{]|"[^"\n]*"(?!\s*:))|\\*["']?[ \t]*(?:=>|:=|=|:(?!\/\/))[ \t]*/y;
/** A variable of a container has its name in one field and its value in the next. */
const NEXT_FIELD = /["']?,?\s*["']?value["']?[ \t]*[:=][ \t]*/y;
const AFTER_OPTION = / +(?!-)|", *(?="[^-])/y;
const AFTER_TAG = />/y;

/** Masks the values of the fields and variables that are named like secrets, and with `isSecretObject` the data of a Secret. */
export function maskFields(text: string, isSecretObject: boolean): string {
  const hints = isSecretObject ? HINTS_IN_SECRET : HINTS;
  let [shown, done, count] = ['', 0, 0];
  hints.lastIndex = 0;
  for (let hint = hints.exec(text); hint; hint = hints.exec(text)) {
    const nameEnd = (hints.lastIndex = hint.index + matchAt(REST_OF_NAME, text, hint.index).length);
    let nameAt = hint.index;
    while (nameEnd - nameAt < MAX_NAME_LENGTH && NAME_CHARACTER.test(text.charAt(nameAt - 1))) nameAt--;
    const name = text.slice(nameAt, nameEnd);
    const separator =
      matchAt(ASSIGNS, text, nameEnd) ||
      matchAt(NEXT_FIELD, text, nameEnd) ||
      (name.startsWith('--') && matchAt(AFTER_OPTION, text, nameEnd)) ||
      (text[nameAt - 1] === '<' && matchAt(AFTER_TAG, text, nameEnd));
    const hidesAll = isSecretObject && SECRET_FIELDS.includes(name);
    if (!separator || !(hidesAll || isSecretName(name))) continue;
    const valueAt = nameEnd + separator.length;
    // In `redis://token:abc@host` the name is that of a user, and in `secrets:2379` that of a host.
    if (separator === ':' && /\S/.test(text.charAt(valueAt)) && /[/@]/.test(text.charAt(nameAt - 1)))
      continue;
    // Random base64 has "pw" in it, and ends in "=".
    if (hint[0].length === 2 && /^[a-z\d+/]{20}=/i.test(text.slice(nameEnd - 20, valueAt))) continue;
    if (++count > MAX_FIELDS) return MASK;
    const value = maskValue(text, { nameAt, separator, valueAt, hidesAll });
    shown += text.slice(done, valueAt) + value.shown;
    hints.lastIndex = done = value.end;
  }
  return done === 0 ? text : shown + text.slice(done);
}
