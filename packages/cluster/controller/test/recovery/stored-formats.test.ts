import { allUnelected, applyBatch, EMPTY_IMAGE, historyOf } from '@moldau/metadata';
import { type MetadataRecord, PartitionRecord, RecoveryNotes } from '@moldau/proto';
import { expect, test } from 'vitest';

const note = (resourceName: string, name: string, value: string): MetadataRecord => ({
  record: { kind: 'config', value: { resourceType: 'founding', resourceName, name, value } },
});

test('stored recovery: the notes in the metadata are read', () => {
  const records: MetadataRecord[] = [
    { record: { kind: 'topic', value: { topicId: 'id', name: 't' } } },
    { record: { kind: 'partition', value: PartitionRecord.create({ topicId: 'id', leader: -1, leaderEpoch: 1000 }) } },
    note('recovery', 'id', '1000-x'),
    note('terms', '1001', '7 directory@5'),
    note('unelected', 'id/0', '1,2;2'),
  ];
  const { image } = applyBatch(EMPTY_IMAGE, { version: 1, records, timestampMs: 0 }, { offset: 7, epoch: 1001 });
  expect(historyOf(image)).toMatchObject({
    recoveryId: '1000-x',
    marks: [{ epoch: 1001, offset: 7, id: 'directory@5' }],
  });
  expect(allUnelected(image)).toMatchObject([{ listed: [1, 2], incomplete: [2] }]);
});

test('stored recovery: the notes of a broker are read', () => {
  expect(RecoveryNotes.decode(Buffer.from('0a03312d7812070a0174180928032005', 'hex'))).toMatchObject({
    recoveryId: '1-x',
    logs: [{ topicId: 't', endOffset: 9, doubt: 'stray' }],
    wallMs: 5,
  });
});
