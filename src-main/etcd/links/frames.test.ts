import { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';
import { randomBytes } from 'node:crypto';
import { expect, it, onTestFinished, vi } from 'vitest';
import { joinFrames } from './frames';

joinFrames();

function messageOf(size: number): Buffer {
  const message = randomBytes(5 + size).fill(0, 0, 5);
  message.writeUInt32BE(size, 1);
  return message;
}

it.each([1, 3, 7, 16_384, 100_000])(
  'messages in frames of %i bytes come out whole, and no frame is kept',
  (frame) => {
    const messages = [200_000, 0, 1, 65_531, 65_532, 12].map(messageOf);
    const all = Buffer.concat(messages);
    const decoder = new StreamDecoder(200_000);
    const whole: Buffer[] = [];
    let kept = 0;
    for (let at = 0; at < all.length; at += frame) {
      whole.push(...decoder.write(all.subarray(at, at + frame)));
      kept += (Reflect.get(decoder, 'readPartialMessage') as Buffer[]).length;
    }
    expect(whole.map((message, index) => message.equals(messages[index] ?? Buffer.of()))).toEqual(
      messages.map(() => true),
    );
    expect(kept).toBe(0);
  },
);

it('takes no room for a size that is only claimed, and none for the last frame of a large message', () => {
  const message = messageOf(20 * 2 ** 20);
  const decoder = new StreamDecoder(message.length);
  const allocated = vi.spyOn(Buffer, 'allocUnsafe');
  onTestFinished(() => allocated.mockRestore());
  decoder.write(message.subarray(0, 100));
  expect(Math.max(...allocated.mock.calls.flat())).toBe(2 ** 16);
  decoder.write(message.subarray(100, -1));
  allocated.mockClear();
  const [whole] = decoder.write(message.subarray(-1));
  expect(allocated).not.toHaveBeenCalled();
  expect(whole?.equals(message)).toBe(true);
});
