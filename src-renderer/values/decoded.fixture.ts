import type { DecodedValue } from '@shared/contract/values';
import { answerAlways, fakeEngine } from '../rpc/fake-engine.fixture';

/** What the engine says about a value without a format. */
export const undecoded: DecodedValue = {
  steps: [],
  content: null,
  language: null,
  fact: null,
  choices: [[]],
  readings: [],
  stopped: null,
};

/** No value of this file's tests has a format, unless a test says so. */
export function withoutFormats(): void {
  answerAlways(fakeEngine.values.schemas.bindings, () => new Promise(() => undefined));
  answerAlways(fakeEngine.values.decode, () => Promise.resolve(undecoded));
}
