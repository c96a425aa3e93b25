import { CleanOffset, DoubtfulGap, MirrorLink, SavedPartition, SourceEpoch } from '@moldau/proto';
import type { BatchHeader } from '@moldau/records';
import { expect, test } from 'vitest';
import { agreedOffset, epochChanges } from '../src/history/source-epochs.ts';

/** Parses `EPOCH@OFFSET ...`. */
function epochsOf(text: string): SourceEpoch[] {
  return [...text.matchAll(/(-?\d+)@(\d+)/g)].map(([, epoch, at]) => ({
    epoch: Number(epoch),
    startOffset: Number(at),
  }));
}

test.each([
  ['a known epoch stores nothing', '1@0', '1@5 1@6', '', ''],
  ['a new epoch is stored with its first batch', '1@0', '1@5 3@6 3@7', '3@6', ''],
  ['a late copier leaves newer epochs alone', '1@0 3@9', '1@5', '', ''],
  ['an epoch that the source has lost goes', '1@0 3@5', '1@5', '', '3@5'],
  ['an earlier start replaces a later one', '1@9', '1@5', '1@5', ''],
  ['only the last epochs stay', '0@0 1@1 2@2 3@3 4@4', '5@5', '5@5', '0@0'],
  ['a source without epochs stores nothing', '', '-1@5', '', ''],
])('source epochs: %s', (_, stored, read, added, removed) => {
  const batches = epochsOf(read).map(
    (it) => ({ leaderEpoch: it.epoch, baseOffset: it.startOffset, lastOffsetDelta: 0 }) as BatchHeader,
  );
  expect(epochChanges(epochsOf(stored), batches, 5)).toEqual({ added: epochsOf(added), removed: epochsOf(removed) });
});

test.each([
  ['the last epoch is shorter in the source', 3, 7, 7],
  ['an earlier epoch is shorter in the source', 1, 2, 2],
  ['an earlier epoch is longer in the source', 1, 8, 5],
  ['the copy never had the epoch', 2, 8, 0],
])('source epochs: the logs agree up to the right offset when %s', (_, epoch, endOffset, agreed) => {
  expect(agreedOffset(epochsOf('1@0 3@5'), 9, { epoch, endOffset })).toBe(agreed);
});

test('mirror history: the records of level 18 stay readable', () => {
  const bytes = (hex: string): Buffer => Buffer.from(hex, 'hex');
  expect(SourceEpoch.decode(bytes('08031005'))).toEqual({ epoch: 3, startOffset: 5 });
  expect(MirrorLink.decode(bytes('a202070a017410011802')).divergences).toEqual([
    { topic: 't', partition: 1, offset: 2 },
  ]);
  expect(CleanOffset.decode(bytes('0807'))).toEqual({ offset: 7 });
  expect(DoubtfulGap.decode(bytes('08011002'))).toEqual({ partition: 1, offset: 2 });
  expect(SavedPartition.decode(bytes('08011201731a0169200428053006380740084801500a58016001680d'))).toEqual({
    partition: 1,
    savedTopic: 's',
    savedTopicId: 'i',
    savedMs: 4,
    cutOffset: 5,
    endOffset: 6,
    lastEpoch: 7,
    lostOffset: 8,
    isTemporary: true,
    wholeOffset: 10,
    isRestoring: true,
    isObsolete: true,
    purgeOffset: 13,
    lossOffset: 0,
    lacksValues: false,
  });
  expect(SavedPartition.decode(bytes('700e')).lossOffset).toBe(14);
});
