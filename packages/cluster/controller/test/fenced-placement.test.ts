import { type ClusterImage, topicByName } from '@moldau/metadata';
import { type MetadataRecord, NewTopic } from '@moldau/proto';
import { expect, test } from 'vitest';
import { fenceBroker, unfenceBroker } from '../src/managers/brokers.ts';
import { createPartitions, createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context, demote, registration, state } from './images.ts';

/** Returns a cluster with one broker for each rack, from broker 1 on. */
function clusterOf(racks: readonly string[], fenced: readonly number[]): ClusterImage {
  const records = racks.map((rack, index): MetadataRecord => {
    return { record: { kind: 'registerBroker', value: registration(index + 1, { rack }) } };
  });
  const image = apply(cluster(0), records);
  return apply(
    image,
    racks.map((_, index) => state(image, index + 1, fenced.includes(index + 1))),
  );
}

function create(image: ClusterImage, configs: Readonly<Record<string, string>> = {}) {
  const topic = { name: 'jobs', partitions: 4, replicationFactor: 3, configs: new Map(Object.entries(configs)) };
  const { records, respond } = createTopics(
    image,
    { topics: [NewTopic.create(topic)], validateOnly: false },
    context(),
  );
  return { image: apply(image, records), message: respond(1).topics[0]?.outcome?.message };
}

function partitionsOf(image: ClusterImage) {
  return (topicByName(image, 'jobs')?.partitions ?? []).map(({ replicas, isr, elr, leader }) => {
    return { replicas: replicas.map(({ brokerId }) => brokerId), isr, elr, leader };
  });
}

test('placement: a fenced broker gets the last replica of new and added partitions, outside ISR and ELR', () => {
  const { image } = create(clusterOf(['', '', ''], [2]));
  const request = { topics: [{ name: 'jobs', partitions: 6, assignments: [] }], validateOnly: false };
  const partitions = partitionsOf(apply(image, createPartitions(image, request, context()).records));
  expect(partitions.toSorted((left, right) => left.leader - right.leader)).toEqual([
    ...Array(3).fill({ replicas: [1, 3, 2], isr: [1, 3], elr: [], leader: 1 }),
    ...Array(3).fill({ replicas: [3, 1, 2], isr: [3, 1], elr: [], leader: 3 }),
  ]);
});

test('placement: the empty replica of a broker that returns is not elected when the others are gone', () => {
  let { image } = create(clusterOf(['', '', ''], [2]), { 'min.insync.replicas': '2' });
  for (const id of [1, 3]) image = apply(image, fenceBroker(image, id));
  image = apply(image, unfenceBroker(image, 2));
  expect(partitionsOf(image).map(({ leader, elr }) => [leader, elr.toSorted()])).toEqual(Array(4).fill([-1, [1, 3]]));
});

test.each([
  ['none while the active ones are enough', ['a', 'a', 'b', 'c'], [4], [1, 2, 3]],
  ['that of the missing rack first', ['a', 'b', 'a', 'c'], [3, 4], [1, 2, 4]],
])('placement: fenced brokers get %s', (_, racks, fenced, expected) => {
  const partitions = partitionsOf(create(clusterOf(racks, fenced)).image);
  expect(partitions.map(({ replicas }) => replicas.toSorted())).toEqual(Array(4).fill(expected));
});

test.each([
  [[2, 3], { 'min.insync.replicas': '2' }, /1 of them would be on active brokers, and min.insync.replicas needs 2/],
  [[3], { 'min.insync.replicas': '5' }, /2 of them would be on active brokers, and min.insync.replicas needs 3/],
  [[1, 2, 3], { 'min.insync.replicas': '1' }, /0 of them would be on active brokers/],
  [[3], { 'min.insync.zones': '2' }, /those on active brokers would be in 1 zone/],
  [[2, 3], { 'min.insync.replicas': '1' }, /^$/],
  [[2], { 'min.insync.zones': '2' }, /^$/],
])('placement: with %j fenced, the active brokers must meet %j', (fenced, configs, message) => {
  expect(create(clusterOf(['a', 'a', 'b'], fenced), configs).message).toMatch(message);
});

test.each([
  ['no replica while the others are enough', ['a', 'b', 'c', 'a'], 0],
  ['replicas if the others are too few', ['', '', ''], 4],
  ['replicas if its zone would be missing', ['a', 'b', 'c', 'c'], 4],
])('placement: a demoted broker gets %s', (_, racks, count) => {
  const partitions = partitionsOf(create(demote(clusterOf(racks, []), 1)).image);
  expect(partitions.filter(({ replicas }) => replicas.includes(1))).toHaveLength(count);
});
