/** etcd's own heads have about ten lines and less than a kilobyte. */
const MAX_BYTES = 4096;
const MAX_LINES = 32;
/** The only names under which our nodes reach each other. A page whose own name leads here sends that one. */
const OUR_HOST = /^(?:127\.0\.0\.1|localhost)(?::\d+)?$/;
const END = Buffer.from('\r\n\r\n');

/** The beginning of a request from one etcd to another. */
export interface RequestHead {
  /** Bytes up to the body. */
  readonly length: number;
  /**
   * The peer port of the node that sends it; null for requests that do not name it, such as `GET /version`. Named in
   * `X-PeerURLs` by everything that belongs to Raft (rafthttp, 3.4 to 3.7).
   */
  readonly sender: number | null;
  /** Whether it opens a stream, on which the asked node sends and the asking one listens. */
  readonly isStream: boolean;
  /** Bytes of the body; null when it tells its end by itself. */
  readonly body: number | null;
}

/** Reads the head of a request; null while it is not whole. Throws for a head that etcd would not send. */
export function readHead(bytes: Buffer): RequestHead | null {
  const end = bytes.subarray(0, MAX_BYTES).indexOf(END);
  if (end < 0) {
    if (bytes.length >= MAX_BYTES) throw new RangeError('long');
    return null;
  }
  const [first = '', ...lines] = bytes.toString('latin1', 0, end).split('\r\n', MAX_LINES + 1);
  if (lines.length === MAX_LINES) throw new RangeError('long');
  const headers = new Map<string, string>();
  for (const line of lines) {
    const colon = line.indexOf(':');
    headers.set(line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim());
  }
  if (isOfPage(headers)) throw new Error('page');
  const [, port] = /:(\d+)(?:,|$)/.exec(headers.get('x-peerurls') ?? '') ?? [];
  return {
    length: end + END.length,
    sender: port === undefined ? null : Number(port),
    isStream: first.startsWith('GET /raft/stream/'),
    body: headers.has('transfer-encoding') ? null : lengthOf(headers.get('content-length') ?? '0'),
  };
}

/** A picture or a frame has no origin, but browsers send `Sec-Fetch-Site`. Even its value `none` can be a page's prefetch. */
function isOfPage(headers: ReadonlyMap<string, string>): boolean {
  const isOfBrowser = headers.has('sec-fetch-site') || headers.has('origin');
  return isOfBrowser || !OUR_HOST.test(headers.get('host') ?? 'localhost');
}

function lengthOf(text: string): number {
  if (!/^\d{1,15}$/.test(text)) throw new RangeError('length');
  return Number(text);
}
