import { type BrokerState, EMPTY_IMAGE } from '@moldau/metadata';
import { RegisterBrokerRecord } from '@moldau/proto';
import { expect, test } from 'vitest';
import { StartingBrokers } from '../src/brokers/starting-brokers.ts';

const FIRST: BrokerState = {
  ...RegisterBrokerRecord.create({ brokerId: 1 }),
  brokerEpoch: 1,
  fenced: false,
  shuttingDown: false,
};
const IMAGE = { ...EMPTY_IMAGE, brokers: new Map([[1, FIRST]]) };

test('starting brokers: a new cluster of combined nodes expects its other voters, and no more', () => {
  const starting = new StartingBrokers();
  starting.founded(0);
  expect(starting.expects(3, IMAGE, [1, 2, 3], 10_000)).toBe(true);
  expect(starting.expects(4, IMAGE, [1, 2, 3], 10_000)).toBe(false);
  expect(starting.expects(3, IMAGE, [11, 12, 13], 10_000)).toBe(false);
  expect(starting.expects(3, IMAGE, [1, 2, 3], 30_000)).toBe(false);
});

test('starting brokers: a broker is expected from its sign until it has been active, or stays silent', () => {
  const starting = new StartingBrokers();
  starting.heard(2, 0);
  expect([1000, 30_000].map((nowMs) => starting.expects(2, IMAGE, [], nowMs))).toEqual([true, false]);
  starting.unfenced(2);
  expect(starting.expects(2, IMAGE, [], 1000)).toBe(false);
});
