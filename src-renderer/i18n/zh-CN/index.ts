/// <reference types="vite/types/importMeta.d.ts" />
import story from '@shared/story/zh-CN';
import { texts as english } from '../en/index';

export const locale = 'zh-CN';

export const units = { ms: '毫秒', s: '秒', min: '分钟', h: '小时' };

export const comma = '、';

const files = import.meta.glob<{ default?: object }>(['./*.ts', './keys/*.ts', '!./index.ts'], {
  eager: true,
});

const groups = Object.entries(files).map(
  ([path, file]) => [path.replace(/^.*\/|\.ts$/g, ''), file.default] as const,
);

/** A group of texts is the file of its name. English gives the type: the build checks that each group is translated. */
export const texts = { ...english, ...Object.fromEntries(groups.filter(([name]) => name in english)), story };
