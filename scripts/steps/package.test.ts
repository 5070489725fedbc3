import { expect, it } from 'vitest';
import { formatsOf } from './package.mjs';

it.each([
  ['linux', [], ['deb', 'tar.gz']],
  ['linux', ['rpm', 'AppImage'], ['rpm', 'AppImage']],
  ['darwin', [], ['dmg']],
  ['win32', [], ['nsis']],
])('on %s, npm run package %j builds %j', (platform, asked, built) => {
  expect(formatsOf(asked, platform)).toEqual(built);
});

it('a format of another system is refused, with the choices', () => {
  expect(() => formatsOf(['deb'], 'darwin')).toThrow(
    expect.objectContaining({ message: 'this system cannot build deb', todo: 'choose from: dmg' }),
  );
});
