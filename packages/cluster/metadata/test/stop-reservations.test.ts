import { expect, test } from 'vitest';
import { applyBatch, decodeBatch, decodeSnapshot, diffImages, EMPTY_IMAGE, encodeSnapshot } from '../src/index.ts';

const batchOf = (hex: string): ReturnType<typeof decodeBatch> =>
  decodeBatch(Buffer.from(hex.replaceAll(' ', ''), 'hex'));

test('stop reservations: the samples of level 8 are applied, and a snapshot keeps them', () => {
  const { image, delta } = applyBatch(EMPTY_IMAGE, batchOf('0801 1209 9a0106 0802 1005 1807'), { offset: 1, epoch: 1 });
  const reserved = new Map([[2, { nodeId: 2, brokerEpoch: 5, controllerStartedMs: 7 }]]);
  expect(image.stopReservations).toEqual(reserved);
  expect(decodeSnapshot(encodeSnapshot(image)).stopReservations).toEqual(reserved);
  expect([delta.stopReservations, diffImages(EMPTY_IMAGE, image).stopReservations]).toEqual([[2], [2]]);
  const ended = applyBatch(image, batchOf('0801 1205 a20102 0802'), { offset: 2, epoch: 1 });
  expect(ended.image.stopReservations.size).toBe(0);
});
