import type { Wording } from '@shared/story/sentences';
import story from '@shared/story/zh-CN';
import { wordingIn } from './wording';

const plain = wordingIn('zh-CN', story, '');

/** Durations have Chinese units, as in the window: the stories put no space after them. */
export const wording: Wording = {
  ...plain,
  formatMicros: (micros) => plain.formatMicros(micros).replace('ms', '毫秒').replace('s', '秒'),
};
