import {
  type Base64Variant,
  type Language,
  MAX_DECODED,
  type Mistake,
  type ValueFact,
} from '@shared/contract/values';
import { errorText } from '../../base/failure';

/** The protobuf message that the user has bound to a key. Plain data, because it travels to the thread. */
export interface BoundMessage {
  /** The same for the same `set`, so that what is built from it can be kept. */
  readonly id: string;
  /** A FileDescriptorSet. */
  readonly set: Uint8Array;
  readonly type: string;
}

/** What a format knows beside the bytes. */
export interface Context {
  readonly message: BoundMessage | null;
}

/** One row of the table of formats. Its functions are pure, and throw for what they cannot take. */
export interface Format {
  /** The language of what it decodes to; null when that can be any bytes. */
  readonly language: Language | null;
  /** Whether many encodings stand for the same content, so that an edit may be saved in another one. */
  readonly compresses?: true;
  /**
   * A quick look. `certain`: it says so itself, by a magic number for example. `likely`: it is taken if all of it decodes.
   * `possible`: it is only offered, if all of it decodes.
   */
  detect(value: Buffer, context: Context): 'certain' | 'likely' | 'possible' | null;
  decode(value: Buffer, context: Context): Buffer;
  /** `before` is what was decoded, for what the content does not say. Absent when the format is only read. */
  encode?(content: Buffer, before: Buffer, context: Context): Buffer;
  /** The different encodings of `content` in the variants that `before` could be in. The first is that of `encode`. */
  variants?(content: Buffer, before: Buffer): { readonly variant: Base64Variant; readonly value: Buffer }[];
  /** Cheaper than `decode`, and works where that does not. */
  fact?(value: Buffer, context: Context): ValueFact | null;
}

/** An edit that cannot be encoded. `at` counts UTF-16 units of its text; `detail` names a field, or quotes a parser. */
export class EncodeError extends Error {
  constructor(
    readonly at: number | null = null,
    readonly detail: string | null = null,
    readonly expected?: string | null,
  ) {
    super(detail ?? undefined);
  }
}

/** A mapping has the name in `detail` twice. */
export class RepeatedName extends EncodeError {}

/** A value that decodes to more than `MAX_DECODED` bytes. */
export class TooLarge extends Error {}

/** Throws `TooLarge` for a size beyond the cap. */
export function checkSize(size: number): void {
  if (size > MAX_DECODED) throw new TooLarge();
}

/** A parser may quote all of its input. Characters. */
const MAX_DETAIL_LENGTH = 300;

/** What a window is told about anything that a parser or an encoder has thrown. */
export function mistakeOf(error: unknown): Mistake {
  const { at, detail, expected } =
    error instanceof EncodeError ? error : new EncodeError(null, errorText(error));
  return {
    at,
    expected,
    detail: detail ? detail.slice(0, MAX_DETAIL_LENGTH) : null,
    ...(error instanceof RepeatedName && { repeated: true }),
  };
}
