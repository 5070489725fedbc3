import { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';

/** A message begins with a flag and its size. Bytes. */
const HEAD = 5;
/** The decoder's `readState` between two messages. */
const NO_DATA = 0;
/** A message gets room in these steps, because its size is only what a server claims. Bytes. */
const ROOMS = [2 ** 16, 2 ** 20, 2 ** 24];

/** A message that is not whole yet. */
class Arriving {
  bytes = Buffer.allocUnsafe(0);
  #length = 0;

  constructor(private readonly size: number) {}

  get missing(): number {
    return this.size - this.#length;
  }

  /** Takes what belongs to it, and returns the rest. */
  take(data: Buffer): Buffer {
    const length = Math.min(this.size, this.#length + data.length);
    if (length > this.bytes.length) {
      const larger = Buffer.allocUnsafe(
        Math.min(this.size, ROOMS.find((room) => room >= length) ?? Infinity),
      );
      this.bytes.copy(larger, 0, 0, this.#length);
      this.bytes = larger;
    }
    const taken = data.copy(this.bytes, this.#length);
    this.#length = length;
    return data.subarray(taken);
  }
}

const arriving = new WeakMap<StreamDecoder, Arriving>();

/**
 * Makes gRPC copy each frame into its message when it arrives. By itself it keeps all frames, and joins them at the end. With frames
 * of one byte, a message of 40 MB would then fill the memory, and joining 200 MB blocks the event loop for most of a second.
 */
export function joinFrames(): void {
  const decoder = StreamDecoder.prototype;
  const read = Reflect.get(decoder, 'write');
  decoder.write = function (data) {
    const begun = arriving.get(this);
    const rest = begun?.take(data) ?? data;
    if (begun) {
      Reflect.set(this, 'readMessageRemaining', begun.missing);
      if (begun.missing > 0) return [];
      Reflect.set(this, 'readState', NO_DATA);
      arriving.delete(this);
    }
    const whole = read.call(this, rest);
    takeOver(this);
    return begun ? [begun.bytes, ...whole] : whole;
  };
}

/** Takes the frames that gRPC has kept. It also keeps those of a whole message, until the next one begins. */
function takeOver(decoder: StreamDecoder): void {
  const frames = Reflect.get(decoder, 'readPartialMessage') as Buffer[];
  if (Reflect.get(decoder, 'readMessageRemaining') !== 0) {
    const message = new Arriving(HEAD + (Reflect.get(decoder, 'readMessageSize') as number));
    const head = ['readCompressFlag', 'readPartialSize'].map((name) => Reflect.get(decoder, name) as Buffer);
    for (const part of [...head, ...frames]) message.take(part);
    arriving.set(decoder, message);
  }
  frames.length = 0;
}
