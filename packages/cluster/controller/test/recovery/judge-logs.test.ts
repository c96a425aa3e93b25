import { PartitionRecord } from '@moldau/proto';
import { expect, test } from 'vitest';
import { type BrokerLog, judgeLogs } from '../../src/recovery/judge-logs.ts';

const state = PartitionRecord.create({
  replicas: [1, 2, 3].map((brokerId) => ({ brokerId, directoryId: '', incarnationId: '' })),
});

/** @param starts the first offset of each epoch */
function log(
  brokerId: number,
  endOffset: number,
  starts: Record<number, number> = { 0: 0 },
  doubt: BrokerLog['doubt'] = 'unspecified',
): BrokerLog {
  return {
    brokerId,
    endOffset,
    doubt,
    epochs: Object.entries(starts).map(([epoch, startOffset]) => ({ epoch: Number(epoch), startOffset })),
  };
}

type Facts = Partial<Record<'listed' | 'incomplete' | 'silent', number[]> & { minimum: number }>;

test.each<[string, BrokerLog[], Facts, number[] | RegExp]>([
  ['equal logs are all eligible', [log(1, 5), log(2, 9), log(3, 9)], {}, [2, 3]],
  ['a later epoch beats a longer log', [log(1, 9), log(2, 7, { 0: 0, 1: 5 }), log(3, 5)], {}, [2]],
  [
    'the last leader wins without a record of its own',
    [log(1, 6, { 0: 0, 2: 6 }), log(2, 7, { 0: 0, 1: 5 }), log(3, 5)],
    {},
    [1],
  ],
  ['diverging logs wait for the replica that may have led last', [log(2, 7, { 0: 0, 1: 5 }), log(3, 6)], {}, /diverge/],
  ['an empty epoch does not beat a log that has more', [log(1, 5, { 0: 0, 1: 5 }), log(2, 9)], {}, [2]],
  ['a minimum of one needs all replicas', [log(1, 5), log(2, 5)], { minimum: 1 }, /broker 3/],
  ['an emptied replica does not count', [log(1, 5), log(2, 0)], { incomplete: [2] }, /brokers 2, 3/],
  ['a damaged replica does not count', [log(1, 5), log(2, 9, { 0: 0 }, 'damaged')], {}, /brokers 2, 3/],
  ['replicas outside ISR and ELR are not enough', [log(1, 5), log(2, 5)], { listed: [3] }, /broker 3/],
  ['a silent replica may have moved it to a silent broker', [log(1, 5), log(2, 5)], { silent: [3, 4] }, /brokers 3, 4/],
  ['the shards of a unit are one copy', [log(1, 5), log(2, 5)], { silent: [3, 103] }, [1, 2]],
  ['a stray that is ahead shows a move', [log(1, 5), log(2, 5), log(3, 5), log(4, 6, { 0: 0 }, 'stray')], {}, /move/],
])('election from logs: %s', (_, logs, { listed = [1, 2, 3], incomplete = [], silent = [], minimum = 2 }, expected) => {
  const rule = { minInsyncReplicas: minimum, minInsyncZones: 1, zoneOf: () => '', domainOf: (id: number) => id % 100 };
  const { best, doubt } = judgeLogs({ state, listed, incomplete }, logs, silent, rule);
  expect(doubt ?? best).toEqual(expected instanceof RegExp ? expect.stringMatching(expected) : expected);
});
