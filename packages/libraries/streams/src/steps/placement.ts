// A step that keeps or looks up state by key is right only if each key comes to the one partition that it expects.
import { bytesEqual, present } from '@moldau/base';
import { encoderOf, Failure } from '../task/failure.ts';
import { PARTITIONERS, type Partitioner } from '../task/partitioner.ts';
import type { TaskContext } from '../task/task-context.ts';
import type { KeyCodec } from '../topology/schema-keys.ts';
import { type Encoder, hasKeySchema } from '../topology/topic.ts';
import type { StoreSpec } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import { extendWithinStep, type Flow, isPresent, type Placement, requireCodec } from './flow.ts';
import { sinkEncoder } from './sink-encoder.ts';

const CLIENTS: readonly (readonly [Partitioner, string])[] = [
  ['murmur2', "Moldau's or Kafka's client"],
  ['crc32', 'librdkafka (Python, Go, .NET, kcat)'],
  ['fnv1a', 'sarama'],
];

/** Stops the task at a key that is not where the partitioner of its source puts it. The flow must have a placement. */
export function checkPlacement<K, V>(flow: Flow<K, V>, step: string): Flow<K, V> {
  const { partitioner, isChecked } = present(flow.placement, 'a placement');
  const partitionOf = PARTITIONERS[partitioner];
  if (isChecked || partitionOf === undefined) return flow;
  const codec = requireCodec(flow.key, 'key', step);
  const { partitionKey }: Encoder<K> = codec;
  const checked = extendWithinStep<K, V, K, V>(flow, (next, task) => {
    const { partition, partitionCountOf } = task.host;
    // The origins of a keyed step have one number of partitions.
    const count = partitionCountOf(present(flow.origins[0], 'an origin'));
    if (count === 1) return next;
    // Stores, queries and repartitions use the bytes of the codec, which may differ from those of the record.
    const encode = encoderOf(step, sinkEncoder(codec));
    return (key, value, timestamp) => {
      if (isPresent(key)) {
        const bytes = encode(key);
        const placed = partitionKey?.(bytes) ?? bytes;
        if (partitionOf(placed, count) !== partition)
          throw new Failure('state', step, misplaced(task, { step, partitioner, count, bytes, placed }));
      }
      next(key, value, timestamp);
    };
  });
  return { ...flow, outlet: checked.outlet, placement: { partitioner, isChecked: true } };
}

/** Returns the placement of the records of two flows together. */
export function commonPlacement(left: Placement | undefined, right: Placement | undefined): Placement | undefined {
  if (left === undefined || left.partitioner !== right?.partitioner) return undefined;
  return left.isChecked ? right : left;
}

/** Returns the partitioner with which records can be sent to the partitions of a table. @throws TopologyError */
export function partitionerTo(table: Flow<unknown, unknown>, step: string): Partitioner {
  const { partitioner } = present(table.placement, 'the placement of a table');
  if (partitioner !== 'custom') return partitioner;
  throw new TopologyError(
    `${step} cannot find the rows of ${table.anchor}, whose partitioner is 'custom': ${REPARTITION_A_TABLE}`,
  );
}

export const REPARTITION_A_TABLE = 'read its topic with stream(topic, { tombstones: true }).repartition().toTable()';

/** Describes a store that gets the keys of a flow. @param placedKeyOf see {@link StoreSpec} */
export function placedLike(
  { placement, key }: Pick<Flow<unknown, unknown>, 'placement'> & { readonly key: KeyCodec<unknown> | undefined },
  placedKeyOf: NonNullable<StoreSpec['placedKeyOf']>,
): Pick<StoreSpec, 'partitionOf' | 'placedKeyOf' | 'isOutdated'> {
  const partitionOf = placement && PARTITIONERS[placement.partitioner];
  const isOutdated = (storeKey: Uint8Array): boolean => {
    const placed = placedKeyOf(storeKey);
    return placed !== undefined && key?.isOutdated?.(placed) === true;
  };
  return { ...(partitionOf && { partitionOf, placedKeyOf }), ...(key?.isOutdated && { isOutdated }) };
}

/** Refuses state that stays with a partition while its keys may leave it. @throws TopologyError */
export function checkKeysStay({ origins }: Pick<Flow<unknown, unknown>, 'origins'>, step: string): void {
  const moving = origins.find((origin) => hasKeySchema(origin) && origin.partitioner !== 'custom');
  if (moving === undefined) return;
  throw new TopologyError(
    `${step} keeps its stores in the partitions of ${moving.name}, whose keys a new version of their schema would move. ` +
      "Call repartition() before it. Or, to keep the state that it has, give stream() or table() { partitioner: 'custom' }, " +
      'and never change that schema',
  );
}

function misplaced(
  { input, host: { partition } }: TaskContext,
  of: { step: string; partitioner: Partitioner; count: number; bytes: Uint8Array; placed: Uint8Array },
): TopologyError {
  const where = input ? `at offset ${input.offset} of ${input.topic}/${partition}` : `in partition ${partition}`;
  const isRewritten = !input?.key || !bytesEqual(input.key, of.bytes);
  const lines = CLIENTS.filter(([name]) => !isRewritten && PARTITIONERS[name]?.(of.placed, of.count) === partition).map(
    ([name, client]) => `If all producers use ${client}, give stream() or table() { partitioner: '${name}' }.`,
  );
  return new TopologyError(
    [
      `${of.step} got a key ${where} that the partitioner ${of.partitioner} puts elsewhere, so its results would be wrong.`,
      ...(isRewritten
        ? ['The codec writes this key with other bytes than the record has, or a processor has made it.']
        : []),
      ...lines,
      "If they keep each key in one partition by another rule, give it { partitioner: 'custom' }.",
      'If a key can be in several partitions, as after the topic has grown, call repartition() on its stream, and run "moldau streams reset".',
    ].join(' '),
  );
}
