import type { DescMessage, Message, MessageShape } from '@bufbuild/protobuf';
import { create, fromBinary, isMessage } from '@bufbuild/protobuf';
import { BytesValueSchema } from '@bufbuild/protobuf/wkt';
import { MalformedMessage, Fields } from '../fields';
import { type ResponseHeader, ResponseHeaderSchema } from '../gen/header_pb';
import { MAX_FIELDS, MAX_OTHER_FIELDS } from '../limits';

/** `request` is null for a client stream. */
type Decode = (bytes: Uint8Array, request: Message | null) => Message;

const decoders = new WeakMap<DescMessage, Decode>();

/** The output of a call whose caller reads the answers itself, in slices, since they can be large. */
export function undecoded(): typeof BytesValueSchema {
  const output = { ...BytesValueSchema };
  decoders.set(output, (bytes) => ({ $typeName: BytesValueSchema.typeName, value: bytes }));
  return output;
}

/**
 * The output of a call whose caller decodes the answer itself. `check` gets the answer and the request, and throws
 * when the answer is damaged or does not fit. The call then fails as it does for an answer that cannot be decoded,
 * so the caller can trust what it gets.
 */
export function rawOutput<I extends DescMessage>(
  input: I,
  check: (bytes: Uint8Array, request: MessageShape<I>) => void,
): typeof BytesValueSchema {
  const output = { ...BytesValueSchema };
  decoders.set(output, (bytes, request) => {
    if (isMessage(request, input)) check(bytes, request);
    return create(BytesValueSchema, { value: bytes });
  });
  return output;
}

/** The output of a call whose answers `decode` reads, in place of the generic decoder. */
export function decodedBy<O extends DescMessage>(
  schema: O,
  decode: (bytes: Uint8Array) => MessageShape<O>,
): O {
  const output = { ...schema };
  decoders.set(output, decode);
  return output;
}

/** Rejects when the answer is damaged, and as `signal` does. */
type Check = (bytes: Uint8Array, signal: AbortSignal | undefined) => Promise<void>;

const checks = new WeakMap<DescMessage, Check>();

/** As `rawOutput`, for an answer so large that `check` reads it in slices. */
export function rawInSlices(check: Check): typeof BytesValueSchema {
  const output = undecoded();
  checks.set(output, check);
  return output;
}

/** What is left to check of an answer that was decoded; null for nothing. Rejects with MalformedMessage, and as `signal` does. */
export function checkOf(
  output: DescMessage,
  answer: Message,
  signal: AbortSignal | undefined,
): Promise<void> | null {
  const check = checks.get(output);
  return check && isMessage(answer, BytesValueSchema) ? check(answer.value, signal) : null;
}

/** Decodes the answer to a request; throws when it is damaged. `request` is null for a client stream. */
export function answerOf<O extends DescMessage>(
  output: O,
  bytes: Uint8Array,
  request: Message | null,
): MessageShape<O> {
  const decode = decoders.get(output);
  return decode === undefined ? decoded(output, bytes) : (decode(bytes, request) as MessageShape<O>);
}

/**
 * Decodes a message. Throws when it is damaged, and MalformedMessage when it has more than `MAX_FIELDS`, as a lease
 * with that many keys does: decoding them would block the event loop.
 */
export function decoded<O extends DescMessage>(schema: O, bytes: Uint8Array): MessageShape<O> {
  const fields = new Fields(bytes, 0, bytes.length);
  for (let count = 0; fields.next(); count++)
    if (count === MAX_FIELDS) throw new MalformedMessage('too-many-fields');
  return fromBinary(schema, bytes, { readUnknownFields: false });
}

/** The header of an answer that is read by hand. Throws MalformedMessage. */
export function decodedHeader(bytes: Uint8Array): ResponseHeader {
  const fields = new Fields(bytes, 0, bytes.length);
  const header = create(ResponseHeaderSchema);
  for (let read = 0; fields.next(); read++) {
    if (read === MAX_OTHER_FIELDS) throw new MalformedMessage('too-many-fields');
    if (fields.no === 1) header.clusterId = BigInt.asUintN(64, fields.int64);
    else if (fields.no === 2) header.memberId = BigInt.asUintN(64, fields.int64);
    else if (fields.no === 3) header.revision = fields.int64;
    else if (fields.no === 4) header.raftTerm = BigInt.asUintN(64, fields.int64);
  }
  return header;
}
