#!/usr/bin/env node
// Takes the place of fpm when electron-builder makes the .deb, and has dpkg-deb write it. Debian has no package of fpm,
// and electron-builder's copy is a download from GitHub. An option that is not listed here is an error.
import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

const TEXTS = [
  ...['name', 'version', 'architecture', 'maintainer', 'url', 'description', 'category', 'deb-priority'],
  ...['after-install', 'after-remove', 'package', 'deb-compression', 'vendor', 'license'],
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    ...Object.fromEntries(TEXTS.map((name) => [name, { type: 'string' }])),
    depends: { type: 'string', short: 'd', multiple: true },
    'input-type': { type: 'string', short: 's' },
    'output-type': { type: 'string', short: 't' },
    force: { type: 'boolean' },
  },
});

const tree = mkdtempSync(join(tmpdir(), 'quorate-deb-'));
try {
  for (const mapping of positionals) {
    const at = mapping.lastIndexOf('=');
    cpSync(mapping.slice(0, at), join(tree, mapping.slice(at + 1)), { recursive: true });
  }
  writeControlFiles(join(tree, 'DEBIAN'));
  // Whatever the umask was, everybody may read the files and only root may write them.
  execFileSync('chmod', ['-R', 'u=rwX,go=rX', tree]);
  const level = process.env.ELECTRON_BUILDER_COMPRESSION_LEVEL ?? '6';
  const compression = level === '0' ? ['-Znone'] : [`-Z${values['deb-compression']}`, `-z${level}`];
  execFileSync('dpkg-deb', ['--root-owner-group', ...compression, '--build', tree, values.package]);
} finally {
  rmSync(tree, { recursive: true, force: true });
}

function writeControlFiles(/** @type {string} */ folder) {
  const fields = {
    Package: values.name,
    Version: values.version,
    Architecture: values.architecture,
    Maintainer: values.maintainer,
    'Installed-Size': parseInt(execFileSync('du', ['-sk', tree], { encoding: 'utf8' })),
    Depends: values.depends.join(', '),
    Section: values.category,
    Priority: values['deb-priority'],
    Homepage: values.url,
    Description: values.description,
  };
  const lines = Object.entries(fields).map(([name, value]) => `${name}: ${value}\n`);
  mkdirSync(folder);
  writeFileSync(join(folder, 'control'), lines.join(''));
  const scripts = { postinst: values['after-install'], postrm: values['after-remove'] };
  for (const [name, file] of Object.entries(scripts)) {
    cpSync(file, join(folder, name));
    chmodSync(join(folder, name), 0o755);
  }
}
