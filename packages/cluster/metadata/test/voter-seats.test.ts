import { expect, test } from 'vitest';
import { applyBatch, decodeBatch, decodeSnapshot, diffImages, EMPTY_IMAGE, encodeSnapshot } from '../src/index.ts';

test('voter seats: the sample of level 18 is applied, and a snapshot keeps it', () => {
  const sample = Buffer.from('0801 1211 ca010e 0802 1203613a31 1a05 0a0164 1007'.replaceAll(' ', ''), 'hex');
  const { image, delta } = applyBatch(EMPTY_IMAGE, decodeBatch(sample), { offset: 1, epoch: 1 });
  const seats = new Map([[2, { nodeId: 2, openAddress: 'a:1', retired: [{ directoryId: 'd', timeMs: 7 }] }]]);
  expect(image.voterSeats).toEqual(seats);
  expect(decodeSnapshot(encodeSnapshot(image)).voterSeats).toEqual(seats);
  expect([delta.voterSeats, diffImages(EMPTY_IMAGE, image).voterSeats]).toEqual([[2], [2]]);
});
