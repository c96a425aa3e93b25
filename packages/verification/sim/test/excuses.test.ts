/** The simulator waits longer, or accepts a loss, only in the cases that call for it. */
import { NO_LEADER } from '@moldau/base';
import { type ClusterImage, type ConfigResource, configResourceKey, EMPTY_IMAGE } from '@moldau/metadata';
import { TierManifest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { Ghost } from '../src/ghost/ghost.ts';
import { liveRecords } from '../src/ghost/live-records.ts';
import { PartitionGhost } from '../src/ghost/partition-ghost.ts';
import { lacksTwoDisks } from '../src/mixed/losses/lose-quorum.ts';
import { topicGhosts } from '../src/world/observe/topic-ghosts.ts';
import { firstCompactionsMs } from '../src/world/tier-liveness.ts';
import { image, KEY, node, observation, partition } from './checkers/states.ts';

function configured(bare: ClusterImage, resource: ConfigResource, values: Record<string, string>): ClusterImage {
  const entry = { ...resource, values: new Map(Object.entries(values)) };
  return { ...bare, configs: EMPTY_IMAGE.configs.with([[configResourceKey(resource), entry]]) };
}

test.each([
  { copy: 'awaits its first compaction', policy: 'compact', progress: { compactedEnd: 9 }, extraMs: 5_000 },
  { copy: 'has had its first compaction', policy: 'compact', progress: { compactedEnd: 10 }, extraMs: 0 },
  { copy: 'has lost its first upload to retention', policy: 'compact', progress: { start: 10 }, extraMs: 0 },
  { copy: 'is not compacted', policy: 'delete', progress: {}, extraMs: 0 },
])('short replicas get $extraMs ms more if the copy $copy', ({ policy, progress, extraMs }) => {
  const latest = configured(image(9, partition()), { type: 'topic', name: 'topic' }, { 'cleanup.policy': policy });
  const ghost = new Ghost();
  const seen = observation({ ghost, quorum: [node(11, { image: latest })] });
  topicGhosts(ghost, () => undefined)(seen);
  const manifest = TierManifest.create({ end: 20, firstCopyEnd: 10, bytes: 5_000, ...progress });
  Object.assign(ghost.partition(KEY) ?? {}, { uploaded: { manifest } });
  expect(firstCompactionsMs(seen, 1_000)).toBe(extraMs);
});

test.each([
  { lost: 'a broker and a disk', existing: [1, 2], incomplete: '2', accepts: true },
  { lost: 'only a broker', existing: [1, 2], incomplete: '', accepts: false },
  { lost: 'only a disk', existing: [1, 2, 3], incomplete: '2', accepts: false },
])('the operator who has lost the quorum and $lost accepts a loss: $accepts', ({ existing, incomplete, accepts }) => {
  const leaderless = image(9, partition({ leader: NO_LEADER, leaderEpoch: 0, isr: [] }));
  const recovered = configured(leaderless, { type: 'founding', name: 'unelected' }, { 'T/0': `1,2,3;${incomplete}` });
  expect(lacksTwoDisks(recovered, existing)).toBe(accepts);
});

test.each([
  { keyIndex: 'none', lacking: [0, 1, 3], live: [4] },
  { keyIndex: 'last', lacking: [0, 1, 2, 3], live: [4] },
  { keyIndex: 'history', lacking: [0, 2], live: [3, 4] },
] as const)('with key.index=$keyIndex, a log may lack the offsets $lacking', ({ keyIndex, lacking, live }) => {
  const known = new PartitionGhost({ flushed: true, hasRetention: false, compaction: { tombstoneMs: 500, keyIndex } });
  // A conflict has left offset 2 empty, and offset 5 is not replicated.
  for (const [offset, value] of [
    [0, 'a'],
    [1, ''],
    [3, 'b'],
    [4, 'c'],
  ] as const)
    known.replicated(offset, { key: 'k', value, epoch: 0 }, 0);
  known.committedEnd = 5;
  expect([0, 1, 2, 3, 4, 5].filter((offset) => known.mayLack(offset, 0))).toEqual(lacking);
  expect(liveRecords([...known.past.values()], known.compaction).map(({ offset }) => offset)).toEqual(live);
});
