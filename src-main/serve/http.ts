import { readFile } from 'node:fs/promises';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { errorText, systemErrorCode } from '../base/failure';
import type { Log } from '../base/log';
import { pageHeaders, type StaticFile } from '../base/host/static-files';
import { texts } from '../base/texts';
import type { Access } from './access';
import type { Downloads } from './downloads';
import {
  SIGN_IN_SCRIPT_PATH,
  signInScript,
  signedInPage,
  signInPage,
  tooManyCookiesPage,
} from './sign-in-pages';
import { pinnedPage } from './pinned-page';

const HTML = 'text/html; charset=utf-8';
const SCRIPT = 'text/javascript; charset=utf-8';
const TEXT = 'text/plain; charset=utf-8';
const FOREVER = 'public, max-age=31536000, immutable';

/**
 * The status of the page that lets a browser in. Browsers list no page with an error status in their history and do
 * not complete addresses from it, so the token does not come up there.
 */
const LET_IN = 404;

/** How long a browser may go on sending a request that was refused. Milliseconds. */
const LINGER_MS = 1000;

/**
 * Answers a browser's requests: '/?token=' starts a session, and a session may read the window's files and its downloads. A program
 * that starts a browser gets a ticket for it from '/ticket?token='. The WebSocket at '/rpc' is served elsewhere; a
 * plain request there tells a page whether its key is still valid.
 */
export function requestListener(
  staticFiles: ReadonlyMap<string, StaticFile>,
  { access, downloads, log }: { access: Access; downloads: Downloads; log: Log },
): RequestListener {
  const files = readingOnce(staticFiles);
  return (request, response) => {
    response.once('finish', () => {
      if (response.statusCode === 401 || response.statusCode === 421)
        log.warn('a request was refused', { reason: String(response.statusCode) });
    });
    answer(request, response, { access, downloads, files }).catch((error: unknown) => {
      log.error('a request failed', { url: request.url, reason: errorText(error) });
      if (!response.headersSent) send(response, 500, TEXT, `${texts.answers.fileNotRead}\n`);
      else response.destroy();
    });
  };
}

/**
 * Ends a connection whose request cannot be read. Headers above Node's limit get a page that says what to do, because any
 * server on this machine can fill a browser with cookies for ours.
 */
export function refuseUnreadable(error: Error, socket: Duplex): void {
  if (systemErrorCode(error) !== 'HPE_HEADER_OVERFLOW') socket.destroy();
  // The rest of the request fails again. It is read anyway, or the browser would get a reset in place of the page.
  else if (socket.writable) {
    const head = `HTTP/1.1 431 Request Header Fields Too Large\r\nContent-Type: ${HTML}\r\nConnection: close`;
    socket.end(`${head}\r\n\r\n${tooManyCookiesPage()}`);
    setTimeout(() => socket.destroy(), LINGER_MS).unref();
  }
}

/** Reads a file of the window by its path; undefined when there is none. */
type Files = (path: string) => Promise<Content> | undefined;

interface Content extends StaticFile {
  readonly body: Buffer;
  /** About a quarter of the size for scripts, which matters through a tunnel. */
  readonly gzipped: Buffer;
  readonly inlineScript?: string;
}

/** Reads and compresses each file once, at its first request. */
function readingOnce(staticFiles: ReadonlyMap<string, StaticFile>): Files {
  const contents = new Map<string, Promise<Content>>();
  const read = async (path: string, found: StaticFile): Promise<Content> => {
    const body = await readFile(found.file);
    const content = path === '/' ? await pinnedPage(body, staticFiles) : { body };
    return { ...found, ...content, gzipped: await promisify(gzip)(content.body) };
  };
  return (path) => {
    const found = staticFiles.get(path);
    if (!found) return undefined;
    const content = contents.get(path) ?? read(path, found);
    contents.set(path, content);
    content.catch(() => contents.delete(path));
    return content;
  };
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  { access, downloads, files }: { access: Access; downloads: Downloads; files: Files },
): Promise<void> {
  if (access.isAmbiguous(request)) {
    send(response, 307, TEXT, '', {
      location: `${access.origin}${request.url?.startsWith('/') ? request.url : '/'}`,
    });
    return;
  }
  if (access.refusedHost(request)) {
    send(response, 421, TEXT, `${texts.answers.otherName}\n`);
    return;
  }
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    send(response, 405, TEXT, `${texts.answers.onlyGet}\n`, { allow: 'GET, HEAD' });
    return;
  }
  const [path = '/', query = ''] = (request.url ?? '/').split('?', 2);
  const given = new URLSearchParams(query).get('token');
  if (path === '/ticket' && given !== null && access.isToken(given)) {
    send(response, 200, TEXT, access.makeTicket());
    return;
  }
  const token = path === '/' ? given : null;
  if (token !== null && access.admits(token)) {
    send(response, LET_IN, HTML, signedInPage(access.key, access.countersign), {
      'set-cookie': access.sessionCookie,
    });
    return;
  }
  if (token !== null && access.isAudienceKey(token)) {
    send(response, LET_IN, HTML, signedInPage(token, null), { 'set-cookie': access.sessionCookie });
    return;
  }
  if (path === SIGN_IN_SCRIPT_PATH) {
    send(response, 200, SCRIPT, signInScript);
    return;
  }
  if (path === '/rpc' && access.hasKey(request)) {
    send(response, 426, TEXT, `${texts.answers.webSocket}\n`, { upgrade: 'websocket' });
    return;
  }
  if (token !== null || path === '/rpc' || access.refused(request)) {
    send(response, 401, HTML, signInPage());
    return;
  }
  if (await downloads.send(path, response)) return;
  const found = await files(path);
  if (found) {
    const isGzipped = request.headers['accept-encoding']?.split(/, ?/).includes('gzip');
    send(response, 200, found.type, isGzipped ? found.gzipped : found.body, {
      vary: 'accept-encoding',
      ...(isGzipped && { 'content-encoding': 'gzip' }),
      ...pageHeaders(`'self' ws://${request.headers.host ?? ''}`, found.inlineScript),
      ...(found.hashed && { 'cache-control': FOREVER }),
    });
  } else send(response, 404, TEXT, `${texts.answers.nothing}\n`);
}

function send(
  response: ServerResponse,
  status: number,
  type: string,
  body: string | Buffer,
  headers: Readonly<Record<string, string>> = {},
): void {
  response.writeHead(status, {
    ...pageHeaders("'none'"),
    'content-type': type,
    'content-length': Buffer.byteLength(body),
    'cache-control': 'no-store',
    ...headers,
  });
  response.end(response.req.method === 'HEAD' ? undefined : body);
}
