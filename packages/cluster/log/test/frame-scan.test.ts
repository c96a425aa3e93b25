import { type Checksum, pureChecksum } from '@moldau/base';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeFileHeader, encodeFrameHeader, FILE_HEADER_BYTES, FRAME_HEADER_BYTES } from '../src/journal/frame.ts';
import { scanFile } from '../src/journal/frame-scan.ts';
import { RangeChecksums } from '../src/journal/range-checksums.ts';

const SALT = 7;
const FIRST = { firstSequence: 0, previousCrc: undefined };

interface Written {
  readonly sequence: number;
  readonly durableEnd: number;
  readonly payload: Uint8Array;
}

function frameBytes({ sequence, durableEnd, payload }: Written, previousCrc: number): Uint8Array {
  const frame = new Uint8Array(FRAME_HEADER_BYTES + payload.length);
  frame.set(payload, FRAME_HEADER_BYTES);
  const header = { previousCrc, type: 1, sequence, durableEnd };
  encodeFrameHeader(frame, header, { parts: [payload], bytes: payload.length }, SALT, pureChecksum);
  return frame;
}

function fileOf(parts: readonly Uint8Array[]): Uint8Array {
  const header = encodeFileHeader({ firstSequence: 0, previousCrc: 0, salt: SALT, isPadded: false }, pureChecksum);
  return Uint8Array.from([...header, ...parts.flatMap((part) => [...part])]);
}

/** Reference implementation: computes the checksum for every position at which a frame could start. */
function durableEndByDefinition(file: Uint8Array): number {
  const view = new DataView(file.buffer);
  let durableEnd = 0;
  for (let at = FILE_HEADER_BYTES; at + FRAME_HEADER_BYTES <= file.length; at++) {
    const end = at + FRAME_HEADER_BYTES + view.getUint32(at + 4);
    if (view.getUint16(at + 12) !== 0x4d46 || end > file.length) continue;
    if (view.getUint32(at) !== pureChecksum.crc32c(file.subarray(at + 4, end), SALT)) continue;
    durableEnd = Math.max(durableEnd, Number(view.getBigInt64(at + 24)));
    at = end - 1;
  }
  return durableEnd;
}

/** Returns a payload in which every 16 bytes look like the start of a frame that reaches nearly to the end. */
function payloadOfStarts(bytes: number): Uint8Array {
  const payload = new Uint8Array(bytes);
  const view = new DataView(payload.buffer);
  for (let at = 0; at + 16 <= bytes; at += 16) {
    view.setUint32(at + 4, Math.max(0, bytes - at - 48));
    payload.set([0x4d, 0x46], at + 12);
  }
  return payload;
}

test('frame scan: the durable end after invalid bytes matches the reference implementation', async () => {
  const noise = fc.oneof(
    fc.uint8Array({ maxLength: 80 }),
    // Most random bytes do not look like the start of a frame.
    fc.array(fc.constantFrom(0, 1, 0x4d, 0x46), { maxLength: 200 }).map((bytes) => Uint8Array.from(bytes)),
    fc.integer({ min: 0, max: 300 }).map(payloadOfStarts),
  );
  const frame = fc.record({ sequence: fc.nat(50), durableEnd: fc.nat(50), payload: noise });
  const whole = frame.map((written) => frameBytes(written, 1));
  const torn = fc.tuple(whole, fc.nat(40)).map(([bytes, cut]) => bytes.subarray(0, Math.max(0, bytes.length - cut)));
  // The first part does not belong to the chain, so the scan searches everything.
  await fc.assert(
    fc.property(fc.array(fc.oneof(whole, torn, noise), { maxLength: 6 }), (parts) => {
      const file = fileOf(parts);
      const scan = scanFile(file, FIRST, pureChecksum);
      expect(scan).toMatchObject({ frames: [], durableEnd: durableEndByDefinition(file) });
    }),
    { numRuns: 500 },
  );
});

test('frame scan: a torn tail full of bytes that look like frames is read less than twice', () => {
  const payload = payloadOfStarts(1024 * 1024);
  const frame = frameBytes({ sequence: 0, durableEnd: 0, payload }, 0);
  const file = new Uint8Array(FILE_HEADER_BYTES + frame.length - 1);
  file.set(fileOf([]));
  file.set(frame.subarray(0, -1), FILE_HEADER_BYTES);
  const counting = new CountingChecksum();
  expect(scanFile(file, FIRST, counting)).toMatchObject({ frames: [], durableEnd: 0 });
  expect(counting.bytes).toBeLessThan(2 * file.length);
});

test('range checksums: each one equals the checksum of its bytes', async () => {
  const bytes = fc.uint8Array({ maxLength: 400 });
  await fc.assert(
    fc.property(bytes, fc.nat(400), fc.nat(400), fc.nat(0xffff_ffff), (all, one, other, previous) => {
      const [start, end] = [Math.min(one, other, all.length), Math.min(Math.max(one, other), all.length)];
      const found = new RangeChecksums(all, pureChecksum).crc32c(start, end, previous);
      expect(found).toBe(pureChecksum.crc32c(all.subarray(start, end), previous));
    }),
  );
});

test('range checksums: the cost does not depend on the length of the range', () => {
  const all = payloadOfStarts(1024 * 1024);
  const counting = new CountingChecksum();
  const ranges = new RangeChecksums(all, counting);
  for (let start = 0; start < 10_000; start++) ranges.crc32c(start, all.length - start, 0);
  expect(counting.bytes).toBeLessThan(all.length + 10_000 * 128);
});

class CountingChecksum implements Checksum {
  bytes = 0;

  crc32c(bytes: Uint8Array, previous?: number): number {
    this.bytes += bytes.length;
    return pureChecksum.crc32c(bytes, previous);
  }
}
