import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { frame, readMessageIndexes, unframe, unframeGuid } from '../src/index.ts';

describe('framing', () => {
  test.for<[number[] | undefined, number[]]>([
    [undefined, []],
    [[0], [0]],
    [[1], [2, 2]],
    [
      [0, 64],
      [4, 0, 128, 1],
    ],
  ])('the message indexes %j have the bytes %j', ([indexes, bytes]) => {
    expect([...frame(258, Uint8Array.of(9), indexes)]).toEqual([0, 0, 0, 1, 2, ...bytes, 9]);
  });

  test('what is framed is read back', async () => {
    const indexes = fc.array(fc.nat(), { minLength: 1 });
    const property = fc.property(fc.nat(), indexes, fc.uint8Array(), (id, messageIndexes, payload) => {
      const framed = unframe(Uint8Array.of(7, ...frame(id, payload, messageIndexes)).subarray(1));
      expect(framed?.id).toBe(id);
      expect(framed && readMessageIndexes(framed.payload)).toEqual({ messageIndexes, payload });
    });
    await fc.assert(property);
  });

  test.for([[], [0, 0, 0, 1], [1, 0, 0, 0, 1], [0, 255, 0, 0, 1]])('%j has no frame', (bytes) => {
    expect(unframe(Uint8Array.from(bytes))).toBeUndefined();
  });

  test.for([[], [1], [2], [2, 1], [254, 255, 255, 255, 15]])('%j are no message indexes', (bytes) => {
    expect(() => readMessageIndexes(Uint8Array.from(bytes))).toThrow(
      expect.objectContaining({ name: 'MalformedBytesError' }),
    );
  });

  test('a header has a guid', () => {
    const header = Uint8Array.of(1, ...Array.from({ length: 16 }, (_, index) => index), 0);
    expect(unframeGuid(header)).toEqual({ guid: '00010203-0405-0607-0809-0a0b0c0d0e0f', payload: Uint8Array.of(0) });
    expect(unframeGuid(header.subarray(0, 16))).toBeUndefined();
  });
});
