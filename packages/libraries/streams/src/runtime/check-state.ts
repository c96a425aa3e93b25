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
  for (const { name, partitionOf, placedKeyOf } of task.stores) {
    const parted = task.faults.filter(({ topic }) => plan.inputsOf(name).includes(topic) && !plan.isNewInput(topic));
    const { partitionCount } = plan.topic(plan.names.changelog(name));
    const isPlaced = partitionOf !== undefined && partitionCount > 1;
    if (parted.length === 0 && !isPlaced) continue;
    let count = 0;
    for await (const [storeKey] of task.state.committed(name).scan(NO_BYTES)) {
      if (parted.length > 0) throw refusal(partedText(applicationId, parted));
      const key = placedKeyOf?.(storeKey);
      if (key !== undefined && partitionOf?.(key, partitionCount) !== task.partition) {
        throw refusal(
          `store ${name} has keys in other partitions than its partitioner chooses, so they would not meet their state. ` +
            "Give stream() or table() the partitioner that its producers have used, such as { partitioner: 'crc32' } " +
            `for librdkafka, 'fnv1a' for sarama, or 'custom'. If the keys have moved, run "moldau streams reset ${applicationId}"`,
        );
      }
      if (++count === SAMPLE_COUNT) break;
    }
  }
}
