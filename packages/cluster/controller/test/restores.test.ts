import { type ClusterImage, encodeBatch, storeRecord, TIER_STATE_TOPIC } from '@moldau/metadata';
import { Acl, BeginRestoreRequest, NewTopic, type StorageCoordinatorFence, TopicFromManifests } from '@moldau/proto';
import { expect, test } from 'vitest';
import { beginRestore, continueRestore, createFromHeads } from '../src/managers/restores.ts';
import { resetStore } from '../src/managers/tiers.ts';
import { createTopics, deleteTopics } from '../src/managers/topics.ts';
import { apply, cluster, context, registration, state } from './images.ts';

const fence = { storeId: 's', leaderEpoch: 0, clusterManifest: 'c' };
const ID = 'x'.repeat(22);

function withStorageCoordinator(): ClusterImage {
  let image = apply(cluster(0), [
    { record: { kind: 'featureLevel', value: { name: 'metadata.version', level: 16 } } },
    storeRecord({ ...fence, restoreId: '', isRestoring: false }),
  ]);
  for (const id of [1, 2, 3]) {
    const value = registration(id, {
      objectStore: { location: 's3://a', secretIds: [1] },
      directories: [{ directoryId: ID, verdict: 'clean' }],
    });
    image = apply(image, [{ record: { kind: 'registerBroker', value } }]);
    image = apply(image, [state(image, id, false)]);
  }
  return apply(
    image,
    createTopics(image, { topics: [NewTopic.create({ name: TIER_STATE_TOPIC })], validateOnly: false }, context())
      .records,
  );
}

function create(
  image: ClusterImage,
  given: Partial<TopicFromManifests> = {},
  other: Partial<StorageCoordinatorFence> = {},
) {
  const topic = TopicFromManifests.create({
    name: 't',
    topicId: ID,
    tierId: ID,
    partitions: 1,
    leaderEpochs: [8],
    configs: new Map([['remote.storage.enable', 'true']]),
    ...given,
  });
  return createFromHeads(image, { fence: { ...fence, ...other }, topics: [topic], isOfRestore: false }, context())
    .records;
}

function begin(image: ClusterImage, configs: Record<string, string> = {}): ClusterImage {
  const request = BeginRestoreRequest.create({ fence, restoreId: 'r', configs: new Map(Object.entries(configs)) });
  return apply(image, beginRestore(image, request, context()).records);
}

test('topics from manifests: a late request creates nothing, and a repeated one succeeds', () => {
  const image = withStorageCoordinator();
  expect(() => create(image, {}, { clusterManifest: 'b' })).toThrow('another cluster manifest');
  expect(() => create(image, {}, { leaderEpoch: 1 })).toThrow('another leader');
  expect(() => create(image, {}, { storeId: 'old' })).toThrow('wrong cluster folder');
  expect(() => create(image, { name: '__consumer_offsets' })).toThrow('belongs to the brokers');
  const after = apply(image, create(image));
  expect(after.topics.get(ID)).toMatchObject({
    tierId: ID,
    partitions: [{ isRecoveringFromBucket: true, leaderEpoch: 8, isr: { length: 1 } }],
  });
  expect(create(after, {}, { clusterManifest: 'b' })).toEqual([]);
});

test('topics from manifests: one may exceed the limit of a request, and the largest fits into a log entry', () => {
  const partitions = 7500;
  const records = create(withStorageCoordinator(), {
    partitions,
    replicationFactor: 2,
    leaderEpochs: Array(partitions).fill(1e9),
  });
  expect(10 * encodeBatch(records, 0).length).toBeLessThan(16 * 1024 * 1024);
});

test('restore: nobody else creates or deletes topics until its last step, or a reset', () => {
  const image = begin(withStorageCoordinator());
  expect(() => create(image)).toThrow('being restored');
  expect(() => deleteTopics(image, { names: ['t'], topicIds: [] })).toThrow('being restored');
  expect(() =>
    continueRestore(image, { fence, records: [storeRecord(image)], isLast: false, pointLevel: undefined }),
  ).toThrow('adds only');
  for (const { records } of [
    continueRestore(image, { fence, records: [], isLast: true, pointLevel: undefined }),
    resetStore(image, fence, context()),
  ])
    expect(begin(apply(image, records))).toMatchObject({ restoreId: 'r', isRestoring: false });
});

test('restore: a cluster config that does not fit refuses it', () => {
  expect(() => begin(withStorageCoordinator(), { 'min.insync.zones': '2' })).toThrow('does not fit');
});

test('restore: a repeated step adds no ACL twice', () => {
  const value = Acl.create({ resourceType: 'topic', resourceName: 't', patternType: 'literal', principal: 'User:a' });
  const request = {
    fence,
    records: [{ record: { kind: 'acl', value } }],
    isLast: false,
    pointLevel: undefined,
  } as const;
  const step = (image: ClusterImage): ClusterImage => apply(image, continueRestore(image, request).records);
  expect(step(step(begin(withStorageCoordinator()))).acls.size).toBe(1);
});
