import { expect, test } from 'vitest';
import { BrokerLiveness } from '../src/brokers/broker-liveness.ts';
import { cluster } from './images.ts';

const SESSION_MS = 4000;

test('broker liveness: a stall extends the sessions of brokers not heard since, and adds nothing to renewed ones', () => {
  const image = cluster();
  const [first, second] = [...image.brokers.values()].filter(({ fenced }) => !fenced);
  if (first === undefined || second === undefined) throw new Error('the image has two brokers');
  const liveness = new BrokerLiveness(SESSION_MS);
  liveness.follow(image, 0);
  // The process did not run from 1000 to 7000. The first broker's heartbeat is read before the timer fires.
  liveness.heard(first.brokerId, first.brokerEpoch, 7000);
  liveness.delay(6000, 7000);
  expect(liveness.expired(9999)).toEqual([]);
  expect(liveness.expired(10_000)).toContain(second.brokerId);
  expect(liveness.expired(10_000)).not.toContain(first.brokerId);
  expect(liveness.expired(11_000)).toContain(first.brokerId);
});

test('liveness: an extension outlasts the next heartbeat, and many extensions have a limit', () => {
  const image = cluster(1);
  const liveness = new BrokerLiveness(4_000);
  liveness.follow(image, 0);
  liveness.extend(2_000);
  liveness.heard(1, image.brokers.get(1)?.brokerEpoch ?? -1, 100);
  expect([liveness.expired(5_999), liveness.expired(6_000)]).toEqual([[], [1]]);
  for (let batch = 0; batch < 100; batch++) liveness.extend(2_000);
  expect([liveness.expired(12_099), liveness.expired(12_100)]).toEqual([[], [1]]);
});
