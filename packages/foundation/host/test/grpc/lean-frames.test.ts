import { MalformedBytesError } from '@moldau/base';
import { expect, test } from 'vitest';
import { FrameReader } from '../../src/grpc/lean/frame-reader.ts';
import {
  decodeFields,
  END_FRAME,
  FRAME_HEADER_BYTES,
  headersFrame,
  messageFrames,
  OPENING_RESPONSE,
  pingFrame,
} from '../../src/grpc/lean/frames.ts';

/** Reads the bytes in pieces from one buffer, which is overwritten after each piece. */
function readAll(bytes: Buffer, pieceBytes: () => number): (Buffer | string)[] {
  const events: (Buffer | string)[] = [];
  const reader = new FrameReader({
    onMessage: (message) => events.push(Buffer.from(message)),
    onEnd: () => events.push('end'),
    onControl: (type, flags, payload) => events.push(`${type} ${flags} ${Buffer.from(payload).toString('hex')}`),
  });
  const lent = Buffer.alloc(bytes.length);
  for (let at = 0; at < bytes.length; ) {
    const count = bytes.copy(lent, 0, at, at + pieceBytes());
    reader.read(lent.subarray(0, count));
    lent.fill(0xdd, 0, count);
    at += count;
  }
  return events;
}

const filled = (bytes: number): Buffer => Buffer.alloc(bytes, `message of ${bytes} bytes`);

test('lean frames: messages and other frames arrive whole, however the reads cut them', () => {
  const messages = [0, 1, 5, 4_095, 4_096, 20_000, 0].map(filled);
  const bytes = Buffer.concat([
    OPENING_RESPONSE,
    ...messages.flatMap((message) => messageFrames([message.subarray(0, 3), message.subarray(3)])),
    pingFrame(0, Buffer.from('12345678')),
    END_FRAME,
  ]);
  const expected = ['4 1 ', '8 0 7fff0000', ...messages.map(String), '6 0 3132333435363738', 'end'];
  let seed = 1;
  for (const max of [1, 2, 9, 14, 15, 100, 5_000, 1e6]) {
    const random = (): number => {
      seed = (seed * 48_271) % 2_147_483_647;
      return 1 + (seed % max);
    };
    expect(readAll(bytes, () => max).map(String)).toEqual(expected);
    expect(readAll(bytes, random).map(String)).toEqual(expected);
  }
});

test.each([2 ** 24 - 6, 2 ** 24 - 5, 33 * 2 ** 20])('lean frames: a message of %i bytes arrives whole', (size) => {
  const message = filled(size);
  const [found, ...more] = readAll(Buffer.concat(messageFrames([message])), () => 2 ** 21);
  expect(message.equals(found as Buffer)).toBe(true);
  expect(more).toEqual([]);
});

test('lean frames: the parts of a large message are not copied', () => {
  const part = filled(64 * 1024);
  expect(messageFrames([filled(9), part]).at(-1)).toBe(part);
});

test.each([
  ['000005000000000001 01 00000001', 'a message is compressed'],
  ['000005000000000001 00 02800001', 'a message has 41943041 bytes'],
  ['004001010400000001', 'a frame of type 1 has 16385 bytes'],
])('lean frames: %s is rejected', (hex, message) => {
  const read = () => readAll(Buffer.from(hex.replaceAll(' ', ''), 'hex'), () => 100);
  expect(read).toThrow(MalformedBytesError);
  expect(read).toThrow(message);
});

test('lean frames: fields of every length are read again, and cut ones are rejected', () => {
  for (const length of [0, 1, 126, 127, 128, 254, 255, 256, 9_000]) {
    const fields = new Map([['name', 'x'.repeat(length)]]);
    const payload = headersFrame(fields, { isLast: false }).subarray(FRAME_HEADER_BYTES);
    expect(decodeFields(payload)).toEqual(fields);
    expect(() => decodeFields(payload.subarray(0, -1))).toThrow('a header field is cut');
  }
  expect(() => decodeFields(Buffer.from([0x88]))).toThrow('a header field is indexed');
  expect(() => decodeFields(Buffer.from([0, 0x81, 0]))).toThrow('a header field is compressed');
});
