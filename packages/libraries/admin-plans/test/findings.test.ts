import { expect, test } from 'vitest';
import { partitionFindings, zoneFindings } from '../src/index.ts';
import { broker, topic } from './descriptions.ts';

test('findings: partitions without a leader, with an offline replica, and with a replica out of sync', () => {
  const topics = [
    topic(
      { replicas: [1, 2] },
      { replicas: [1, 2], leaderId: -1 },
      { replicas: [1, 2], offlineReplicas: [2] },
      { replicas: [1, 2], isr: [1] },
    ),
  ];
  expect(partitionFindings(topics)).toMatchObject({
    offline: [{ name: 't/1' }],
    waiting: [{ name: 't/2' }],
    lacking: [{ name: 't/3' }],
  });
});

test('findings: an ISR in too few zones, and replicas in fewer zones than the brokers allow', () => {
  const brokers = [...'abca'].map((rack, index) => broker(index + 1, { rack }));
  const zoned = {
    ...topic({ replicas: [1, 2, 3] }, { replicas: [1, 2, 3], isr: [1] }, { replicas: [1, 4, 2] }),
    minInsyncZones: 2,
  };
  expect(zoneFindings(brokers, [zoned, topic({ replicas: [1] })])).toMatchObject({
    total: 3,
    underMinimum: [{ name: 't/1' }],
    narrow: [{ name: 't/2' }],
  });
});
