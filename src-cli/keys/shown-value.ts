import { isUtf8 } from 'node:buffer';
import { toText } from '@shared/bytes';
import type { RowValues } from '@shared/contract/changes';
import type { KeySource } from '@shared/contract/sources';
import { MASK } from '@shared/values/secrets';
import type { EngineClient } from '../../src-main/control/client';
import { failureOf } from '../../src-renderer/rpc/failure';
import { formatBytes } from '../../src-renderer/words/format';
import { texts } from '../texts/index';

/** A value as a diff prints it. */
export interface ShownValue {
  /** For people: a binary value is decoded. */
  readonly text: string;
  /** For scripts: the stored bytes, or the masked text. */
  readonly escaped: string;
  readonly isMasked: boolean;
}

/** A connection only chooses among the protobuf schemas, and a file has none. */
const NO_CONNECTION = { kind: 'remote', id: '' } as const;

/** Returns what shows the values of a source. As the value pane does, it judges a binary value by what it decodes to. */
export function valueShower(engine: EngineClient, source: KeySource, showsSecrets: boolean) {
  const connection = source.kind === 'connection' ? source.connection : NO_CONNECTION;
  const decode = (key: Uint8Array, value: Uint8Array) =>
    engine.values.decode({ connection, key, value, steps: [], further: true }).catch((error: unknown) => {
      if (failureOf(error)?.code !== 'VALUE_TOO_COMPLEX') throw error;
      return { content: null, masked: MASK };
    });
  return async (key: Uint8Array, side: RowValues['before']): Promise<ShownValue | null> => {
    if (!side) return null;
    const { value } = side;
    const decoded = isUtf8(value) ? null : await decode(key, value);
    const masked = showsSecrets ? undefined : (decoded?.masked ?? side.masked);
    if (masked !== undefined) return { text: masked, escaped: masked, isMasked: true };
    const content = decoded?.content ?? value;
    const text = isUtf8(content)
      ? Buffer.from(content).toString()
      : texts.keys.binary(formatBytes(value.length));
    return { text, escaped: toText(value), isMasked: false };
  };
}
