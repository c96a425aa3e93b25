import { KnownDeclarations, QueueRecord, TopicDeclarations } from '@moldau/proto';
import { expect, test } from 'vitest';
import { currentDeclarations, planDeclarations } from '../src/sync/queues/declaration-plan.ts';

const queue = (topicId: string, offset: number, leaderEpoch: number) =>
  QueueRecord.create({ name: 'q', topicId, starts: [{ offset, historyEnd: offset, leaderEpoch }] });
const topic = (topicId: string, records: QueueRecord[], listed: string[] = []) =>
  TopicDeclarations.create({ topicId, records, listed, leaderEpochs: [3] });

test('declarations: the newest broker tells them, and a leader tells what its log has lost', () => {
  const shortEpochs = [{ topicId: 'a', partition: 0, leaderEpoch: 7, endOffset: 4 }];
  const answers = [
    KnownDeclarations.create({ metadataOffset: 1, topics: [topic('a', [])], shortEpochs }),
    KnownDeclarations.create({ metadataOffset: 2, topics: [topic('a', [queue('a', 9, 7)])] }),
  ];
  expect(currentDeclarations(answers)).toEqual([topic('a', [queue('a', 4, 7)])]);
});

const DECLARED = topic('a', [queue('a', 9, 7)]);
const COPIED = [queue('b', 9, 3)];

test.for([
  ['a copy gets its own topic id and epoch', DECLARED, [], COPIED],
  ['an equal one is not written', DECLARED, COPIED, []],
  ['a new leader of the copy changes the epoch', DECLARED, [queue('b', 9, 2)], COPIED],
  ['one stays while the source lists its queue', topic('a', [], ['q']), COPIED, []],
  ['one that the source does not know is forgotten', topic('a', []), COPIED, [{ isDeleted: true, starts: [] }]],
] as const)('declarations: %s', ([, original, stored, changes]) => {
  expect(planDeclarations({ original, copy: topic('b', [...stored]) })).toMatchObject(changes);
});
