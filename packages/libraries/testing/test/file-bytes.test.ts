import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FileBytes } from '../src/memory/file-bytes.ts';

const SIZE_MAX = 100_000;

test('file bytes: a file has the same bytes as an array after the same writes', async () => {
  const place = fc.integer({ min: 0, max: SIZE_MAX });
  const write = fc.record({
    position: place,
    bytes: fc.uint8Array({ maxLength: 200 }),
    times: fc.integer({ min: 1, max: 300 }),
  });
  await fc.assert(
    fc.property(fc.array(fc.oneof(write, place), { maxLength: 20 }), (changes) => {
      const file = new FileBytes();
      let model = new Uint8Array(0);
      const resize = (size: number): void => {
        const resized = new Uint8Array(size);
        resized.set(model.subarray(0, size));
        model = resized;
      };
      for (const change of changes) {
        if (typeof change === 'number') {
          file.truncate(change);
          resize(change);
          continue;
        }
        const bytes = new Uint8Array(change.bytes.length * change.times);
        for (let at = 0; at < bytes.length; at += change.bytes.length) bytes.set(change.bytes, at);
        file.write(change.position, bytes);
        if (bytes.length > 0) resize(Math.max(model.length, change.position + bytes.length));
        model.set(bytes, Math.min(change.position, model.length));
      }
      const read = new Uint8Array(model.length + 1);
      expect(file.read(0, read)).toBe(model.length);
      expect(Buffer.compare(read.subarray(0, model.length), model)).toBe(0);
    }),
  );
});
