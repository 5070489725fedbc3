import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { run } from './process.mjs';
import { StepFailed, timed } from './say.mjs';

/** The formats of each system. Those `onRequest` need tools that the system may lack. */
const FORMATS = {
  linux: { usual: ['deb', 'tar.gz'], onRequest: ['AppImage', 'rpm'] },
  darwin: { usual: ['dmg'], onRequest: [] },
  win32: { usual: ['nsis'], onRequest: [] },
};

/** A .deb and an .rpm must name a home page. This one is reserved, and leads nowhere. */
const NO_HOMEPAGE = 'https://quorate.invalid';

/**
 * The formats to build: those that were asked for, or the system's usual ones.
 * @param {readonly string[]} asked @param {string} [platform]
 * @returns {readonly string[]}
 */
export function formatsOf(asked, platform = process.platform) {
  const { usual = [], onRequest = [] } = FORMATS[platform] ?? {};
  const known = [...usual, ...onRequest];
  const unknown = asked.find((format) => !known.includes(format));
  if (unknown !== undefined)
    throw new StepFailed(`this system cannot build ${unknown}`, `choose from: ${known.join(', ')}`);
  return asked.length > 0 ? asked : usual;
}

/**
 * Packs the built app into a folder.
 * @param {string} root @param {string} format @param {string} folder
 */
export function makePackage(root, format, folder) {
  return timed('package', `writing the ${format} into ${folder}`, async () => {
    switch (format) {
      case 'deb':
        return electronBuilder(root, folder, ['deb'], {
          CUSTOM_FPM_PATH: join(root, 'scripts', 'fpm-deb.mjs'),
        });
      case 'tar.gz':
        await electronBuilder(root, folder, ['dir']);
        return archive(root, folder);
      case 'AppImage':
        // Ours replaces the start script that electron-builder writes.
        return electronBuilder(root, folder, [
          'AppImage',
          '-c.extraFiles.from=packaging/linux/AppRun',
          '-c.extraFiles.to=AppRun',
        ]);
      default:
        return electronBuilder(root, folder, [format]);
    }
  });
}

/**
 * @param {string} root @param {string} folder
 * @param {string[]} args a target, then options @param {NodeJS.ProcessEnv} [env]
 */
async function electronBuilder(root, folder, args, env = {}) {
  const command = [
    join(root, 'packaging', 'node_modules', 'electron-builder', 'cli.js'),
    `--${{ linux: 'linux', darwin: 'mac', win32: 'win' }[process.platform]}`,
    ...args,
    '--config=packaging/electron-builder.yml',
    '--publish=never',
    `-c.directories.output=${folder}`,
    `-c.extraMetadata.homepage=${process.env.QUORATE_HOMEPAGE || NO_HOMEPAGE}`,
    ...runtimeOptions(),
  ];
  const { code, tail } = await run(process.execPath, command, {
    cwd: root,
    env: { ...process.env, NO_UPDATE_NOTIFIER: '1', ...env },
  });
  if (code === 0) return;
  throw new StepFailed(
    `electron-builder failed:\n${tail}`,
    'mend what it names, then run the same command again. If it cannot download Electron, set ELECTRON_OVERRIDE_DIST_PATH',
  );
}

/** Without these options, electron-builder downloads the Electron of package.json. */
function runtimeOptions() {
  const folder = process.env.ELECTRON_OVERRIDE_DIST_PATH;
  if (!folder) return [];
  const version = readFileSync(join(folder, 'version'), 'utf8').trim().replace(/^v/, '');
  return [`-c.electronDist=${resolve(folder)}`, `-c.electronVersion=${version}`];
}

/** Writes the .tar.gz of the unpacked app. electron-builder would download 7-Zip to do that. */
async function archive(/** @type {string} */ root, /** @type {string} */ folder) {
  const { create } = await import('tar');
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const name = `quorate-${version}-linux-${process.arch}`;
  const unpacked = process.arch === 'x64' ? 'linux-unpacked' : `linux-${process.arch}-unpacked`;
  const level = Number(process.env.ELECTRON_BUILDER_COMPRESSION_LEVEL ?? 6);
  const file = join(folder, `${name}.tar.gz`);
  await create({ file, cwd: join(folder, unpacked), prefix: name, portable: true, gzip: { level } }, ['.']);
}
