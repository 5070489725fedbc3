// node scripts/icons.mjs: draws the icon of the app in all sizes, from src-renderer/public/icon.svg, with a Chromium.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { chromium } from 'playwright-core';
import { chromium as installed } from '../src-cli/system/chromium.mjs';
import { isRoot } from './steps/system.mjs';

const FOLDER = 'resources/icons';
const PAGE = 'src-renderer/public';
const SIZES = [16, 24, 32, 48, 64, 128, 256, 512, 1024];
/** The largest that an .ico can hold. */
const MAX_ICO_SIZE = 256;
/** The types of an .icns by their size in px; those of one size are for screens with one and with two px per point. */
const ICNS = [
  ['icp4', 16],
  ['icp5', 32],
  ['ic11', 32],
  ['ic12', 64],
  ['ic07', 128],
  ['ic08', 256],
  ['ic13', 256],
  ['ic09', 512],
  ['ic14', 512],
  ['ic10', 1024],
];
/** macOS leaves a margin around an icon, as part of its width. */
const MAC_MARGIN = 0.09;

const executablePath = installed();
if (executablePath === null) throw new Error('No Chromium on this machine: install one');
const browser = await chromium.launch({ executablePath, args: isRoot ? ['--no-sandbox'] : [] });
const page = await browser.newPage();
const source = `data:image/svg+xml;base64,${readFileSync(`${PAGE}/icon.svg`).toString('base64')}`;

/** The icon as a PNG of that size, with a margin in px, on nothing or on a ground. */
async function draw(size, { margin = 0, ground = 'transparent' } = {}) {
  await page.setViewportSize({ width: size, height: size });
  const inner = size - 2 * margin;
  await page.setContent(
    `<body style="margin:0;background:${ground}"><img src="${source}" style="display:block;margin:${margin}px;width:${inner}px;height:${inner}px">`,
  );
  await page.locator('img').evaluate((image) => image.decode());
  return page.screenshot({ omitBackground: true });
}

/** Images, each after an entry of 16 bytes. */
function ico(images) {
  const head = Buffer.alloc(6 + 16 * images.length);
  head.writeUInt16LE(1, 2);
  head.writeUInt16LE(images.length, 4);
  let offset = head.length;
  for (const [index, { size, png }] of images.entries()) {
    const at = 6 + 16 * index;
    // 0 stands for 256.
    head.writeUInt8(size % 256, at);
    head.writeUInt8(size % 256, at + 1);
    head.writeUInt16LE(1, at + 4);
    head.writeUInt16LE(32, at + 6);
    head.writeUInt32LE(png.length, at + 8);
    head.writeUInt32LE(offset, at + 12);
    offset += png.length;
  }
  return Buffer.concat([head, ...images.map(({ png }) => png)]);
}

/** Images, each after its type and length. */
function icns(images) {
  const part = (type, content) => {
    const head = Buffer.from(`${type}0000`);
    head.writeUInt32BE(8 + content.length, 4);
    return Buffer.concat([head, content]);
  };
  return part('icns', Buffer.concat(images.map(({ type, png }) => part(type, png))));
}

mkdirSync(FOLDER, { recursive: true });
const drawn = [];
for (const size of SIZES) drawn.push({ size, png: await draw(size) });
for (const { size, png } of drawn) writeFileSync(`${FOLDER}/${size}.png`, png);
writeFileSync(`${FOLDER}/quorate.ico`, ico(drawn.filter(({ size }) => size <= MAX_ICO_SIZE)));
const mac = [];
for (const [type, size] of ICNS)
  mac.push({ type, png: await draw(size, { margin: Math.round(size * MAC_MARGIN) }) });
writeFileSync(`${FOLDER}/quorate.icns`, icns(mac));
// Phones round its corners themselves.
writeFileSync(`${PAGE}/apple-touch-icon.png`, await draw(180, { margin: 4, ground: '#3b43b5' }));
await browser.close();
