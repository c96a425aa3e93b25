import { type ClusterImage, decodeBatch, encodeBatch } from '@moldau/metadata';
import type { MetadataRecord } from '@moldau/proto';
import { RAFT_LIMITS } from '@moldau/raft';
import { expect, test } from 'vitest';
import { fenceBroker, registerBroker } from '../src/managers/brokers.ts';
import { PARTITIONS_MAX } from '../src/managers/topics.ts';
import { apply, cluster, registration } from './images.ts';

/** The test uses a fraction of the partitions, because the size of a batch grows linearly with them. */
const FRACTION = 40;
const uuid = (letter: string): string => letter.repeat(22);

function largest(replicationFactor: number): ClusterImage {
  let image = cluster(replicationFactor);
  const ids = Array.from({ length: replicationFactor }, (_, index) => index + 1);
  const replicas = ids.map((brokerId) => ({
    brokerId,
    directoryId: brokerId === 1 ? 'directory-1' : uuid('d'),
    incarnationId: uuid('i'),
  }));
  const partitions = Array.from(
    { length: PARTITIONS_MAX / FRACTION },
    (_, partition): MetadataRecord => ({
      record: {
        kind: 'partition',
        value: {
          topicId: uuid('t'),
          partition,
          replicas,
          isr: ids,
          elr: [],
          leader: 1,
          leaderEpoch: 0,
          partitionEpoch: 0,
          addingReplicas: [],
          removingReplicas: [],
          isRecoveringFromBucket: false,
          tailRemoval: undefined,
          failoverEpoch: undefined,
          originOrder: undefined,
        },
      },
    }),
  );
  image = apply(image, [{ record: { kind: 'topic', value: { topicId: uuid('t'), name: 'large' } } }, ...partitions]);
  return image;
}

test.each([3, 16])(
  'largest batch: with %i replicas of all partitions, an event of one broker fits into one log entry',
  (factor) => {
    const image = largest(factor);
    const wiped = registration(1, {
      incarnationId: uuid('n'),
      directories: [{ directoryId: uuid('f'), verdict: 'new' }],
    });
    const fenced = fenceBroker(image, 1);
    const request = { clusterId: image.clusterId, registration: wiped, damaged: [], history: undefined };
    const registered = registerBroker(apply(image, fenced), request).records;
    const atOnce = registerBroker(image, {
      ...request,
      registration: { ...wiped, directories: [{ directoryId: 'directory-1', verdict: 'clean' }] },
    }).records;
    for (const records of [fenced, registered, atOnce]) {
      expect(records.length).toBeGreaterThan(PARTITIONS_MAX / FRACTION);
      expect(encodeBatch(records, 1).length * FRACTION).toBeLessThan(RAFT_LIMITS.entryBytesMax);
    }
  },
);

test('largest batch: the fencing of a broker with all partitions can be decoded', () => {
  const records = fenceBroker(largest(2), 1);
  const all = Array.from({ length: FRACTION }, () => records).flat();
  expect(decodeBatch(encodeBatch(all, 1)).records.length).toBeGreaterThan(PARTITIONS_MAX);
});
