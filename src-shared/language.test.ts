import { expect, it } from 'vitest';
import { languageOf } from './language';

it.each([
  [['en-GB', 'de'], 'en'],
  [['de-DE', 'EN-us'], 'en'],
  [['de-DE'], 'en'],
  [[], 'en'],
  [['de', 'zh-Hans-CN', 'en'], 'zh-CN'],
  [['zh_CN.UTF-8'], 'zh-CN'],
  [['C.UTF-8'], 'en'],
])('of the preferred languages %j Quorate speaks %s', (preferred, spoken) => {
  expect(languageOf(preferred)).toBe(spoken);
});
