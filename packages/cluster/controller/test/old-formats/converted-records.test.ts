import {
  allPartitions,
  type ClusterImage,
  isCompactionHeld,
  isOrphanedSave,
  METADATA_VERSION,
  oldLevelOf,
  topicConfig,
} from '@moldau/metadata';
import { ContinueRestoreRequest, type MetadataRecord, NewTopic } from '@moldau/proto';
import { expect, test } from 'vitest';
import { createTopics } from '../../src/managers/topics.ts';
import { conversionBatch, withConvertedPoint } from '../../src/old-formats/converted-records.ts';
import { apply, cluster, context } from '../images.ts';

const ORPHAN = '__failback.1.gone';

function config(resourceName: string, value: string): MetadataRecord {
  return { record: { kind: 'config', value: { resourceType: 'topic', resourceName, name: 'cleanup.policy', value } } };
}

function storedAt(level: number): ClusterImage {
  const names = ['orders', 'prices', '__consumer_offsets', ORPHAN, '__failback.1.orders'];
  const topics = names.map((name) => NewTopic.create({ name, partitions: 1, replicationFactor: 3 }));
  const image = cluster();
  return apply(image, [
    ...createTopics(image, { topics, validateOnly: false }, context()).records,
    config('prices', 'compact'),
    config('__consumer_offsets', 'delete'),
    { record: { kind: 'featureLevel', value: { name: METADATA_VERSION, level } } },
  ]);
}

function converted(level: number): ClusterImage {
  const image = storedAt(level);
  return apply(image, conversionBatch(image));
}

test('conversion: one batch sets level 18 and stops all brokers, and every replica that was in sync may lead', () => {
  const image = converted(17);
  expect([image.features.get(METADATA_VERSION), oldLevelOf(image)]).toEqual([18, undefined]);
  expect([...image.brokers.values()].map(({ fenced, shuttingDown }) => fenced && shuttingDown)).toEqual([
    true,
    true,
    true,
  ]);
  const partitions = [...allPartitions(image)].map(({ leader, isr, elr }) => [leader, isr, elr.toSorted()]);
  expect(partitions).toEqual(Array(5).fill([-1, [], [1, 2, 3]]));
});

test.each([
  { level: 4, held: ['prices'], areOffsetsCompacted: true },
  { level: 5, held: [], areOffsetsCompacted: true },
  { level: 6, held: [], areOffsetsCompacted: false },
])('conversion: from level $level it holds the compaction of $held', ({ level, held, areOffsetsCompacted }) => {
  const image = converted(level);
  expect(['orders', 'prices', '__consumer_offsets'].filter((name) => isCompactionHeld(image, name))).toEqual(held);
  expect(topicConfig(image, '__consumer_offsets').isCompacted).toBe(areOffsetsCompacted);
});

test('conversion: it marks the saved topics whose original is deleted', () => {
  const image = converted(17);
  expect([ORPHAN, '__failback.1.orders', 'orders'].filter((name) => isOrphanedSave(image, name))).toEqual([ORPHAN]);
});

test.each([
  [{ isLast: true, pointLevel: 17 }, true],
  [{ isLast: false, pointLevel: 17 }, false],
  [{ isLast: true }, false],
])('conversion: the step %j of a restore converts: %s', (request, isConverted) => {
  const image = { ...storedAt(18), isRestoring: true };
  const step = withConvertedPoint(image, ContinueRestoreRequest.create(request), { records: [], respond: () => ({}) });
  expect(isOrphanedSave(apply(image, step.records), ORPHAN)).toBe(isConverted);
});
