import { decodeShareRecord, ShareState } from '@moldau/coordinators';
import { topicByName } from '@moldau/metadata';
import { readBatchRecords } from '@moldau/records';
import { newestImage } from '../checkers/partition-state.ts';
import { storedBatches } from './byte-identity.ts';
import { LOOP_GROUP, PROBED_SHARE_GROUP, SHARE_GROUP } from './topics.ts';
import type { World } from './world.ts';

const SHARE_STATE_TOPIC = '__share_group_state';

/** The share states in each partition of their topic, in a comparable form. */
export type SharesKnown = ReadonlyMap<number, readonly string[]>;

/** Returns the states that the coordinators hold in memory. */
export function sharesInMemory(world: World): SharesKnown {
  const known = new Map<number, readonly string[]>();
  for (const { partition, shard } of shardsOf(world)) {
    const states = [SHARE_GROUP, PROBED_SHARE_GROUP, LOOP_GROUP].flatMap((group) => [...shard.list(group)]);
    known.set(partition, states.map(({ key, value }) => lineOf(nameOf(key), value)).sort());
  }
  return known;
}

/** Returns the start offset of a group in each partition of its only topic, as its coordinators know it. */
export function shareStarts(world: World, group: string): ReadonlyMap<number, number> {
  const states = [...shardsOf(world)].flatMap(({ shard }) => [...shard.list(group)]);
  return new Map(states.map(({ key, value }) => [key.partition, value.startOffset]));
}

function* shardsOf(world: World) {
  const image = newestImage(world.watch.observation);
  for (const { partition } of (image && topicByName(image, SHARE_STATE_TOPIC))?.partitions ?? []) {
    for (const { node } of world.brokers.values()) {
      const shard = node?.shareStates.inspect(partition);
      if (shard !== undefined && shard.fault === undefined) yield { partition, shard };
    }
  }
}

/** Returns the differences between what each coordinator knew before a clean stop and a replay of its log. */
export function shareDifferences(world: World, inUse: ReadonlySet<string>, inMemory: SharesKnown): string[] {
  const image = newestImage(world.watch.observation);
  const topic = image && topicByName(image, SHARE_STATE_TOPIC);
  const differences: string[] = [];
  for (const [partition, known] of inMemory) {
    const [replayed] = (topic?.partitions[partition]?.replicas ?? []).flatMap(({ brokerId }) => {
      const batches = topic && storedBatches(world, inUse, brokerId, `${topic.topicId}-${partition}-`);
      return batches === undefined
        ? []
        : [replay(batches.flatMap(({ bytes, header }) => readBatchRecords(bytes, header)))];
    });
    if (replayed === undefined || replayed.join() === known.join()) continue;
    differences.push(`partition ${partition}: the coordinator knew ${known.join()}, the log has ${replayed.join()}`);
  }
  return differences;
}

function replay(records: ReturnType<typeof readBatchRecords>): readonly string[] {
  const states = new Map<string, ShareState>();
  for (const { key, value } of records) {
    const record = key === null ? undefined : decodeShareRecord(key, value);
    if (record === undefined) continue;
    const name = nameOf(record.key);
    const state = states.get(name);
    if (record.value === null) states.delete(name);
    else if (state !== undefined) state.apply({ ...record, value: record.value });
    else if (record.kind === 'snapshot') states.set(name, new ShareState(record.value));
  }
  return [...states].map(([name, { value }]) => lineOf(name, value)).sort();
}

function nameOf({ topicId, partition }: { readonly topicId: string; readonly partition: number }): string {
  return `${topicId}/${partition}`;
}

function lineOf(
  name: string,
  { startOffset, batches, stateEpoch, leaderEpoch, sequence }: ShareState['value'],
): string {
  return `${name} ${JSON.stringify([startOffset, stateEpoch, leaderEpoch, sequence, batches])}`;
}
