import type { DescField, DescMessage, Message, MessageShape } from '@bufbuild/protobuf';
import { create, fromBinary, isMessage, ScalarType } from '@bufbuild/protobuf';
import { BytesValueSchema } from '@bufbuild/protobuf/wkt';
import { Damaged, Fields } from '../fields';
import { type ResponseHeader, ResponseHeaderSchema } from '../gen/header_pb';
import { StatusResponseSchema } from '../gen/maintenance_pb';
import { MOST_FIELDS, MOST_OTHER_FIELDS, MOST_STATUS_FIELDS, MOST_TEXT_MIB } from '../limits';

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

/** Rejects when the answer is damaged, and as `signal` does. */
type Check = (bytes: Uint8Array, signal: AbortSignal | undefined) => Promise<void>;

const checks = new WeakMap<DescMessage, Check>();

/** As `rawOutput`, for an answer so large that `check` reads it in slices. */
export function rawInSlices(check: Check): typeof BytesValueSchema {
  const output = undecoded();
  checks.set(output, check);
  return output;
}

/** What is left to check of an answer that was decoded; null for nothing. Rejects with Damaged, and as `signal` does. */
export function checkOf(
  output: DescMessage,
  answer: Message,
  signal: AbortSignal | undefined,
): Promise<void> | null {
  const check = checks.get(output);
  return check && isMessage(answer, BytesValueSchema) ? check(answer.value, signal) : null;
}

/**
 * The output of a call whose decoded answer must fit its request: `check` throws Damaged when it does not, and the call
 * then fails as it does for an answer that cannot be decoded. `mostFields` limits the answer before it is decoded.
 * On a client stream, both get an empty request.
 */
export function checkedOutput<I extends DescMessage, O extends DescMessage>(
  { input, output }: { readonly input: I; readonly output: O },
  check: (answer: MessageShape<O>, request: MessageShape<I>, bytes: number) => void,
  mostFields?: (request: MessageShape<I>) => number,
): O {
  const own = { ...output };
  decoders.set(own, (bytes, request) => {
    const asked = isMessage(request, input) ? request : create(input);
    const answer = decoded(output, bytes, mostFields?.(asked));
    check(answer, asked, bytes.length);
    return answer;
  });
  return own;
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
 * Decodes a message. Throws when it is damaged, or Damaged when it has so many fields, or so much text, that the decoder
 * would block the event loop and fill the memory: a kilobyte that is compressed well can hold a million of them.
 */
export function decoded<O extends DescMessage>(
  schema: O,
  bytes: Uint8Array,
  fields = schema.typeName === StatusResponseSchema.typeName ? MOST_STATUS_FIELDS : MOST_FIELDS,
): MessageShape<O> {
  count(schema, new Fields(bytes, 0, bytes.length), { fields, text: MOST_TEXT_MIB * 2 ** 20 });
  return fromBinary(schema, bytes, { readUnknownFields: false });
}

/** The header of an answer that is read by hand. Throws Damaged. Few fields are taken, because an answer can repeat it. */
export function decodedHeader(bytes: Uint8Array): ResponseHeader {
  const fields = new Fields(bytes, 0, bytes.length);
  const header = create(ResponseHeaderSchema);
  for (let read = 0; fields.next(); read++) {
    if (read === MOST_OTHER_FIELDS) throw new Damaged('too-many-fields');
    if (fields.no === 1) header.clusterId = BigInt.asUintN(64, fields.int64);
    else if (fields.no === 2) header.memberId = BigInt.asUintN(64, fields.int64);
    else if (fields.no === 3) header.revision = fields.int64;
    else if (fields.no === 4) header.raftTerm = BigInt.asUintN(64, fields.int64);
  }
  return header;
}

/** How many more fields and bytes of text an answer may have. */
interface Room {
  fields: number;
  text: number;
}

/** Protobuf's highest field number. The decoder would truncate a higher one. */
const LAST_FIELD = 2 ** 29 - 1;

/**
 * Subtracts a message's fields and text from `left`. The decoder goes by the schema and ignores wire types, so a field of another
 * type is refused: it could hide any number of fields from this count.
 */
function count(schema: DescMessage, fields: Fields, left: Room): void {
  const known = fieldsOf(schema);
  let others = 0;
  while (fields.next()) {
    if (fields.no > LAST_FIELD) throw new Damaged('field-type');
    const field = known.get(fields.no);
    if (field?.fieldKind !== 'list') others++;
    if (--left.fields < 0 || others > MOST_OTHER_FIELDS) throw new Damaged('too-many-fields');
    if (!field) continue;
    if (!hasWireTypeOf(field, fields)) throw new Damaged('field-type');
    if (field.scalar === ScalarType.STRING) left.text -= fields.end - fields.start;
    if (left.text < 0) throw new Damaged('too-much-text');
    if (field.message) count(field.message, fields.inside(), left);
  }
}

/** All numbers in etcd's answers are single varints. */
function hasWireTypeOf({ message, scalar }: DescField, found: Fields): boolean {
  const isNumber = !message && scalar !== ScalarType.STRING && scalar !== ScalarType.BYTES;
  return isNumber ? found.isVarint : found.hasLength;
}

const byNumber = new WeakMap<DescMessage, ReadonlyMap<number, DescField>>();

function fieldsOf(schema: DescMessage): ReadonlyMap<number, DescField> {
  const found = byNumber.get(schema) ?? new Map(schema.fields.map((field) => [field.number, field]));
  byNumber.set(schema, found);
  return found;
}
