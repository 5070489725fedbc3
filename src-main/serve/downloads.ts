import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { basename } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { systemErrorCode } from '../base/failure';
import { openRegular } from '../base/files/regular-file';
import { pageHeaders } from '../base/host/static-files';

/** A page asks for its download at once. Milliseconds. */
const OFFER_MS = 60_000;

/**
 * Files that the engine has offered to a page. The browser streams them to its disk, so their size does not matter. A cookie
 * alone must not open them, because the audience has one too: each gets a secret URL that works once.
 */
export class Downloads {
  readonly #offers = new Map<string, string>();

  /** Returns the URL's path. */
  offer(file: string): string {
    const url = `/download/${randomBytes(32).toString('base64url')}`;
    this.#offers.set(url, file);
    setTimeout(() => this.#offers.delete(url), OFFER_MS).unref();
    return url;
  }

  /** Sends the file that is offered at `url`; false when there is none. Its length tells the browser when it was cut off. */
  async send(url: string, response: ServerResponse): Promise<boolean> {
    const file = this.#offers.get(url);
    if (file === undefined || response.req.method !== 'GET') return false;
    this.#offers.delete(url);
    const handle = await openRegular(file, 'read');
    try {
      response.writeHead(200, {
        ...pageHeaders("'none'"),
        'content-type': 'application/octet-stream',
        'content-length': (await handle.stat()).size,
        'content-disposition': `attachment; filename*=UTF-8''${headerText(basename(file))}`,
        'cache-control': 'no-store',
      });
      await pipeline(handle.createReadStream({ autoClose: false, highWaterMark: 2 ** 20 }), response);
    } catch (error) {
      // The user may cancel a download.
      if (systemErrorCode(error) !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
    } finally {
      await handle.close();
    }
    return true;
  }
}

/** RFC 8187 allows fewer characters than a URL does. */
function headerText(name: string): string {
  return encodeURIComponent(name).replace(/['()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
}
