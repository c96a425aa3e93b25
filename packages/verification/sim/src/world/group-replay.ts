import { decodeGroupRecord, type GroupRecord } from '@moldau/coordinators';
import { topicByName } from '@moldau/metadata';
import { readBatchRecords } from '@moldau/records';
import { newestImage } from '../checkers/partition-state.ts';
import { committedBatches, type StoredBatch, storedBatches } from './byte-identity.ts';
import { OFFSETS_TOPIC } from './observe/topic-ghosts.ts';
import type { World } from './world.ts';

/** State of the groups in each partition of the offsets topic, in a comparable form. */
export type GroupsKnown = ReadonlyMap<number, readonly string[]>;

/** Returns the state that the coordinators hold in memory. */
export function groupsInMemory(world: World): GroupsKnown {
  const known = new Map<number, readonly string[]>();
  for (const { node } of world.brokers.values()) {
    for (const { partition, answers } of node?.groups.inspectAll() ?? []) {
      const shard = node?.groups.inspect(partition);
      if (!answers || shard === undefined) continue;
      const latest = new Map<string, string>();
      for (const [group, value] of shard.snapshots) note(latest, { kind: 'group', group, value });
      for (const [group, offsets] of shard.offsets) {
        for (const { topic, partition: of, entry } of offsets.latest()) {
          note(latest, { kind: 'offset', group, topic, partition: of, value: entry });
        }
      }
      for (const { stored } of shard.modern.groups.values())
        for (const record of stored.records()) note(latest, record);
      known.set(partition, linesOf(latest));
    }
  }
  return known;
}

/**
 * Returns the differences between what each coordinator knew before a clean stop and what a replay of its partition
 * gives.
 */
export function groupDifferences(world: World, inUse: ReadonlySet<string>, inMemory: GroupsKnown): string[] {
  const image = newestImage(world.watch.observation);
  const topic = image && topicByName(image, OFFSETS_TOPIC);
  const differences: string[] = [];
  for (const [partition, known] of inMemory) {
    const state = topic?.partitions[partition];
    const [replayed] = (state?.replicas ?? []).flatMap(({ brokerId }) => {
      const batches = topic && storedBatches(world, inUse, brokerId, `${topic.topicId}-${partition}-`);
      return batches === undefined ? [] : [replay(batches)];
    });
    if (replayed === undefined) continue;
    const missing = known.filter((line) => !replayed.includes(line));
    const more = replayed.filter((line) => !known.includes(line));
    if (missing.length + more.length === 0) continue;
    differences.push(
      `partition ${partition}: the coordinator knew ${missing.join(', ')}, the log has ${more.join(', ')}`,
    );
  }
  return differences;
}

/** Offsets of a transaction count from its commit on. Of several records, the one with the highest offset counts. */
function replay(batches: readonly StoredBatch[]): readonly string[] {
  const latest = new Map<string, string>();
  for (const batch of committedBatches(batches)) {
    for (const { key, value } of readBatchRecords(batch.bytes, batch.header)) {
      const record = key === null ? undefined : decodeGroupRecord(key, value);
      if (record !== undefined) note(latest, record);
    }
  }
  return linesOf(latest);
}

function note(latest: Map<string, string>, record: GroupRecord): void {
  const key = `${record.group}${placeOf(record)}`;
  if (record.value === null) latest.delete(key);
  else
    latest.set(
      key,
      JSON.stringify(record.value, (_, value) => (value instanceof Map ? [...value] : value)),
    );
}

function placeOf(record: GroupRecord): string {
  if (record.kind === 'group') return '';
  if (record.kind === 'offset') return ` ${record.topic}/${record.partition}`;
  return ` ${record.part}${'member' in record ? ` of ${record.member}` : ''}`;
}

function linesOf(latest: ReadonlyMap<string, string>): readonly string[] {
  return [...latest].map(([key, value]) => `${key} ${value}`).sort();
}
