import { homedir } from 'node:os';
import { sep } from 'node:path';
import { type ConnectionSettings, connectionSettings } from '@shared/contract/connection-files';
import * as v from 'valibot';
import { Failure } from '../../base/failure';
import { FileFormat } from '../../base/files/file-format';
import { connectionsFormat } from '../stored/records';
import { type ConnectionSource, nameIn } from './source';

const FORMAT = 'quorate-connections';
const marked = { format: v.literal(FORMAT) };

/** An export. Each connection is checked by itself, so that one mistake does not hide the others. */
const exportFormat = FileFormat.first(v.object({ ...marked, connections: v.array(v.unknown()) }));

/** The text of an export. Paths in the home folder begin with `~`, so that they fit another user's. */
export function exportText(connections: readonly ConnectionSettings[], home: string = homedir()): string {
  const portable = (path: string | null) =>
    path?.startsWith(home + sep) ? `~/${path.slice(home.length + 1).replaceAll(sep, '/')}` : path;
  const exported = connections.map((connection) => {
    // The schema drops every field that it does not name.
    const { tls, route, ...settings } = withoutConsent(v.parse(connectionSettings, connection));
    if (route.kind === 'ssh')
      for (const host of [route.server, ...route.jumps]) host.keyFile = portable(host.keyFile);
    const files = { ca: portable(tls.ca), certificate: portable(tls.certificate), key: portable(tls.key) };
    return { ...settings, tls: { ...tls, ...files }, route };
  });
  return exportFormat.text({ format: FORMAT, connections: exported });
}

/** The connections of an export, or of a data folder's `connections.json`; null for other data. FILE_NEWER. */
export function quorateSource(data: unknown, name: string): ConnectionSource | null {
  const isExport = v.is(v.object(marked), data);
  if (!isExport && !v.is(v.object({ connections: v.array(v.unknown()) }), data)) return null;
  const reading = (isExport ? exportFormat : connectionsFormat).parse(JSON.stringify(data));
  if (reading.kind === 'newer')
    throw new Failure('FILE_NEWER', { path: name, version: reading.version, known: reading.known });
  if (reading.kind === 'damaged') return null;
  return {
    format: 'quorate',
    entries: reading.content.connections,
    nameOf: nameIn,
    describe: (entry) => ({ ...withoutConsent(v.parse(connectionSettings, entry)), password: null }),
  };
}

/** Only the user who sits at the window can agree to sudo. */
function withoutConsent(settings: ConnectionSettings): ConnectionSettings {
  const { preset } = settings.tls;
  return preset
    ? { ...settings, tls: { ...settings.tls, preset: { ...preset, sudoAgreed: false } } }
    : settings;
}
