import { FailoverPoint, FailoverPositions } from '@moldau/proto';
import { expect, test } from 'vitest';

const bytesOf = (hex: string): Uint8Array => Buffer.from(hex.replaceAll(' ', ''), 'hex');

test('stored records: the sample of level 19 has the outcome of a forced failover', () => {
  expect(FailoverPoint.decode(bytesOf('0a0174 120154 1a0153 22020304 28e807 320173 3a0177 40d00f'))).toEqual({
    topic: 't',
    topicId: 'T',
    sourceTopicId: 'S',
    endOffsets: [3, 4],
    cutMs: 1000,
    savedTopic: 's',
    offPoint: 'w',
    markedMs: 2000,
  });
});

test('stored records: the sample of level 19 has the positions for a failback', () => {
  expect(FailoverPositions.decode(bytesOf('0802 120d 0a0167 120154 1801 2005 2a016d'))).toEqual({
    part: 2,
    positions: [{ groupId: 'g', topicId: 'T', partition: 1, offset: 5, metadata: 'm' }],
  });
});
