import type { TaskState } from '../state/task-state.ts';
import { NO_BYTES } from '../stores/layout.ts';
import type { StoreSpec } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import type { Context } from './context.ts';
import { type PartedOffset, partedText } from './positions.ts';

/** Entries of a store that are looked at. Another partitioner moves at least half of all keys, so few show it. */
const SAMPLE_COUNT = 64;

/**
 * Checks the restored state of a task against its offsets and its partition. The start of an instance has checked the
 * offsets too, but a tool may have changed them while the instance was cut off from its group.
 *
 * @throws TopologyError
 */
export async function checkState(
  { plan, settings: { applicationId } }: Context,
  task: {
    readonly stores: readonly StoreSpec[];
    readonly partition: number;
    readonly state: TaskState;
    readonly faults: readonly PartedOffset[];
  },
): Promise<void> {
  const refusal = (reason: string) => new TopologyError(`application ${applicationId} cannot go on: ${reason}`);
  const reset = `run "moldau streams reset ${applicationId}"`;
  for (const store of task.stores) {
    const { name, partitionOf, placedKeyOf } = store;
    const parted = task.faults.filter(({ topic }) => plan.inputsOf(name).includes(topic) && !plan.isNewInput(topic));
    if (parted.length > 0 && (await hasKey(task.state, name, () => true)))
      throw refusal(partedText(applicationId, parted));
    const { partitionCount } = plan.topic(plan.names.changelog(name));
    const isMisplaced = (storeKey: Uint8Array): boolean => {
      const key = placedKeyOf?.(storeKey);
      return key !== undefined && partitionOf?.(key, partitionCount) !== task.partition;
    };
    if (partitionOf !== undefined && partitionCount > 1 && (await hasKey(task.state, name, isMisplaced))) {
      throw refusal(
        `store ${name} has keys in other partitions than its partitioner chooses, so they would not meet their state. ` +
          "Give stream() or table() the partitioner that its producers have used, such as { partitioner: 'crc32' } " +
          `for librdkafka, 'fnv1a' for sarama, or 'custom'. If the keys have moved, ${reset}`,
      );
    }
    if (await hasOutdatedKeys(task.state, store)) {
      throw refusal(
        `the schema of the keys adds a property that those in store ${name} lack, so they would not meet their state. ` +
          `Keep the earlier schema, or ${reset}`,
      );
    }
  }
}

/** Whether a store has keys that an earlier schema of its source has read. */
export async function hasOutdatedKeys(state: TaskState, { name, isOutdated }: StoreSpec): Promise<boolean> {
  return isOutdated !== undefined && (await hasKey(state, name, isOutdated));
}

/** Whether one of the first keys of a store matches. */
async function hasKey(state: TaskState, store: string, matches: (storeKey: Uint8Array) => boolean): Promise<boolean> {
  let count = 0;
  for await (const [storeKey] of state.committed(store).scan(NO_BYTES)) {
    if (matches(storeKey)) return true;
    if (++count === SAMPLE_COUNT) break;
  }
  return false;
}
