import type { Terminal } from '@xterm/xterm';

/** Whether it leads to the web; any other kind of link could start a program. */
export function isWebLink(uri: string): boolean {
  return /^https?:\/\//i.test(uri);
}

/** Opens web links only, in the system's browser or another tab, which learns nothing about this page. */
export function openLink(uri: string): void {
  if (isWebLink(uri)) window.open(uri, '_blank', 'noopener,noreferrer');
}

/** Whether the screen has text that is not drawn (SGR 8). A link there may lead elsewhere than it reads. */
export function concealsText({ buffer: { active }, rows, cols }: Terminal): boolean {
  for (let row = 0; row < rows; row++) {
    const line = active.getLine(active.viewportY + row);
    for (let col = 0; col < cols; col++) if (line?.getCell(col)?.isInvisible()) return true;
  }
  return false;
}
