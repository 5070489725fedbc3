import { MAX_PEM } from '@shared/contract/connections';
import { decodeTextFile } from '@shared/text-file';
import { ref, shallowRef, type Ref, type ShallowRef } from 'vue';
import { failureSentence } from '../../../i18n/failure-text';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { announceFailure } from '../../../words/announce';
import { shortened } from '../../../words/format';
import { listedEndpoints } from './listed';
import { type Pasted, type PastedConnection, type PastedNote, readPasted } from './pasted';

/** The files of one drop. A connection needs four at most: its settings, a CA, a certificate and a key. */
const MAX_FILES = 10;

const PEM_START = '-----BEGIN ';
/** Files that are not meant to be text. */
const KEY_STORE = /\.(p12|pfx|jks)$/i;

/** A note about what a paste or a drop imported. */
export interface ImportNote {
  readonly tone: 'ok' | 'warn';
  readonly text: string;
}

export interface PasteImport {
  readonly lines: Readonly<ShallowRef<readonly ImportNote[]>>;
  /** Whether dropped files are being read. */
  readonly reading: Readonly<Ref<boolean>>;
  /** Takes what was pasted. */
  paste(pasted: Pasted): void;
  /** Takes files, or text when there are none, that were dropped. */
  drop(data: DataTransfer): Promise<void>;
  forget(): void;
}

/** Reads what the user pastes or drops, hands the connection to `take`, and reports what was imported. */
export function usePasteImport(take: (connection: PastedConnection) => void): PasteImport {
  const lines = shallowRef<readonly ImportNote[]>([]);
  const reading = ref(false);

  function show(pasted: Pasted, more: readonly ImportNote[] = []): void {
    lines.value = [...linesOf(pasted), ...more];
    take(pasted.connection);
  }

  async function drop(data: DataTransfer): Promise<void> {
    const files = [...data.files];
    if (files.length === 0) {
      const pasted = readDropped(data.getData('text'));
      if (pasted) show(pasted);
      else lines.value = [{ tone: 'warn', text: t('connections.drop.nothing') }];
      return;
    }
    if (files.length > MAX_FILES) {
      lines.value = [{ tone: 'warn', text: t('connections.drop.many', { n: MAX_FILES }) }];
      return;
    }
    reading.value = true;
    try {
      let all: Pasted = { connection: {}, notes: [] };
      const others: ImportNote[] = [];
      for (const file of files) {
        const { pasted, line } = await read(file);
        if (line) others.push(line);
        if (pasted)
          all = {
            connection: { ...all.connection, ...pasted.connection },
            notes: [...all.notes, ...pasted.notes],
          };
      }
      if (Object.keys(all.connection).length > 0 || all.notes.length > 0) show(all, others);
      else lines.value = others;
    } catch (error) {
      announceFailure(error);
    } finally {
      reading.value = false;
    }
  }

  return { lines, reading, paste: (pasted) => show(pasted), drop, forget: () => (lines.value = []) };
}

async function read(file: File): Promise<{ readonly pasted?: Pasted; readonly line?: ImportNote }> {
  const { name } = file;
  if (file.size > MAX_PEM) return { line: { tone: 'warn', text: t('connections.drop.large', { name }) } };
  const content = new Uint8Array(await file.arrayBuffer());
  const text = decodeTextFile(content);
  const pasted = text === null || text.includes(PEM_START) ? null : readDropped(text);
  if (pasted) return { pasted };
  const { parts, path } = await engine.connections.keepPem({ name, content });
  if (parts.length === 0) return { line: { tone: 'warn', text: whyUnused(name, text) } };
  const connection: PastedConnection = Object.fromEntries(parts.map((part) => [part, path]));
  const what = formatList(parts.map((part) => t(`connections.part.${part}`)));
  const line = { tone: 'ok', text: t('connections.drop.kept', { name, what }) } as const;
  return { pasted: { connection, notes: [] }, line };
}

function readDropped(text: string): Pasted | null {
  const endpoints = listedEndpoints(text);
  return readPasted(text) ?? (endpoints && { connection: { endpoints }, notes: [] });
}

/** `text` is null for a file that is not text. */
function whyUnused(name: string, text: string | null): string {
  if (text === null && !KEY_STORE.test(name))
    return failureSentence({ code: 'NOT_TEXT', data: { path: name } });
  return t(text?.includes(PEM_START) ? 'connections.drop.noPem' : 'connections.drop.unknown', { name });
}

const PARTS = [
  'endpoints',
  'user',
  'password',
  'ca',
  'certificate',
  'key',
  'skipVerify',
] as const satisfies readonly (keyof PastedConnection)[];

function linesOf({ connection, notes }: Pasted): readonly ImportNote[] {
  const what = PARTS.filter((part) => part in connection).map((part) => t(`connections.part.${part}`));
  const first: ImportNote =
    what.length > 0
      ? { tone: 'ok', text: t('connections.form.pasted', { what: formatList(what) }) }
      : { tone: 'warn', text: t('connections.form.pastedNothing') };
  const warnings = [
    ...(connection.skipVerify ? [t('connections.note.unverified')] : []),
    ...notes.map(noteText),
  ];
  return [first, ...warnings.map((text): ImportNote => ({ tone: 'warn', text }))];
}

const listed = (names: readonly string[]) => shortened(formatList(names), 500);

function noteText(note: PastedNote): string {
  switch (note.kind) {
    case 'missing': {
      const names = listed(note.names);
      return t('connections.note.missing', { names }, note.names.length);
    }
    case 'password':
      return t('connections.note.password', { names: listed(note.names) });
    case 'forwarded':
      return t('connections.note.forwarded', { endpoints: listed(note.endpoints) });
    case 'unknown':
      return t('connections.note.unknown', { names: listed(note.names) }, note.names.length);
    case 'serverPair':
    case 'ambiguous':
      return t(`connections.note.${note.kind}`);
    case 'srv':
      return t('connections.note.srv', { domain: shortened(note.domain) });
    case 'published':
      return t('connections.note.published', {
        endpoint: `${shortened(note.host)}:${note.port}`,
        port: String(note.port),
        published: note.published,
      });
    case 'inside':
      return t('connections.note.inside', { names: listed(note.hosts) }, note.hosts.length);
  }
}
