import { createHmac } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { encode } from '@msgpack/msgpack';
import { type Entry, json, LEASES, message, WRITTEN_AT } from './entries';

const crlf = (...lines: string[]) => lines.map((line) => `${line}\r\n`).join('');

/** Whole files as values, with the line ends of Windows. */
const files: readonly Entry[] = [
  [
    '/myapp/config.yaml',
    crlf('# The shop', 'server:', '  port: 8080', 'features:', '  - cart', '  - search'),
  ],
  ['/myapp/config.toml', crlf('title = "The shop"', '', '[server]', 'port = 8080')],
  ['/myapp/app.properties', crlf('# The shop', 'server.port=8080', 'greeting=Welcome')],
  ['/myapp/logging.xml', crlf('<?xml version="1.0"?>', '<logging>', '  <root level="info"/>', '</logging>')],
];

function jwt(claims: object): string {
  const parts = [{ alg: 'HS256', typ: 'JWT' }, claims];
  const signed = parts.map((part) => Buffer.from(json(part)).toString('base64url')).join('.');
  return `${signed}.${createHmac('sha256', 'sample').update(signed).digest('base64url')}`;
}

const order = { order: 1042, customer: 'Ada Lovelace', items: ['teapot', 'kettle'] };
const asProtobuf = message({ 1: order.order, 2: order.customer, 3: order.items });
const encoded: readonly Entry[] = [
  ['/encoded/base64-of-protobuf', Buffer.from(asProtobuf).toString('base64')],
  ['/encoded/gzip-of-json', gzipSync(json(order))],
  ['/encoded/jwt', jwt({ sub: 'ada', iat: WRITTEN_AT, exp: WRITTEN_AT + 3600 })],
  ['/encoded/msgpack', encode(order)],
  [Buffer.from('/encoded/not-utf8-\xff\xfe', 'latin1'), 'This key is not text.'],
];

/** Segments end at `||`. */
const dapr: readonly Entry[] = [
  ['checkout||order-1042', json(order)],
  ['checkout||Cart||ada||items', json(order.items)],
  ['checkout||Cart||grace||items', '[]'],
];

/** A lock whose value is the 16 bytes of a UUID. */
const tooz: Entry = [
  '/tooz/locksvolume-7',
  Buffer.from('f47ac10b58cc4372a5670e02b2c3d479', 'hex'),
  LEASES.sessions,
];

/** What applications put into etcd themselves. */
export const applications: readonly Entry[] = [...files, ...encoded, ...dapr, tooz];
