import { MirrorLink, MirrorProgress } from '@moldau/proto';
import { expect, test } from 'vitest';

test('comparison records: those of level 18 are read as they were stored', () => {
  const progress = '12070a01741a022801a2010e0a0175100118022005280932016faa0102732a';
  expect(MirrorProgress.decode(Buffer.from(progress, 'hex'))).toMatchObject({
    topics: [{ topic: 't', partitions: [{ isSourceUnknown: true }] }],
    uncopied: [{ topic: 'u', partition: 1, sourceStart: 2, sourceEnd: 5, sinceMs: 9, otherTopicId: 'o' }],
    unlistedTopics: ['s*'],
  });
  expect(MirrorLink.decode(Buffer.from('ea020174', 'hex')).wholeTopics).toEqual(['t']);
});
