/** A browser saves it among its downloads, and Electron asks where. */
export function download(name: string, content: string | Uint8Array | Blob): void {
  const part = typeof content === 'string' || content instanceof Blob ? content : new Uint8Array(content);
  const href = URL.createObjectURL(new Blob([part], { type: 'application/octet-stream' }));
  downloadUrl(href, name);
  URL.revokeObjectURL(href);
}

/** Lets the browser fetch a file straight to its disk. Without a name, the server names it. */
export function downloadUrl(href: string, name = ''): void {
  Object.assign(document.createElement('a'), { href, download: name }).click();
}

/** Lets the user choose a file on the machine of the window; null when they cancel. */
export function chooseFile(): Promise<File | null> {
  const input = Object.assign(document.createElement('input'), { type: 'file' });
  return new Promise((resolve) => {
    input.onchange = input.oncancel = () => resolve(input.files?.[0] ?? null);
    input.click();
  });
}
