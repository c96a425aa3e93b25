import {
  type ErrorCode,
  errorNumber,
  type MetadataOffset,
  NO_ERROR,
  type NodeId,
  type Random,
  RequestError,
  topicPartitionKey,
} from '@moldau/base';
import { type ClusterImage, type IsActive, isActive, type PartitionState } from '@moldau/metadata';
import type { MetadataRecord, Outcome, PartitionChangeRecord, PartitionName } from '@moldau/proto';

/**
 * A manager's decision: records for one batch, and the response when that batch is committed at `offset`. Without
 * records, the response waits until the state it is based on is committed. A manager changes nothing itself: state
 * changes only when the records are applied, on every node alike.
 */
export interface Decision<Response> {
  readonly records: readonly MetadataRecord[];
  respond(offset: MetadataOffset): Response;
}

/** Inputs of a manager besides the image. */
export interface DecisionContext {
  readonly random: Random;
  /** See `ControllerConfig.partitionsMax`. */
  readonly partitionsMax?: number | undefined;
  /** See `ControllerConfig.heapBytes`. */
  readonly heapBytes?: number | undefined;
  /** Returns the heap of a broker, if it has told that. */
  readonly heapBytesOf?: (brokerId: NodeId) => number | undefined;
  /** See `LogElections.bestOf`. */
  readonly bestLogOf?: (partition: PartitionState) => NodeId | undefined;
  /** See `BrokerWatch.unsteadyIds`. */
  readonly unsteadyIds?: () => readonly NodeId[];
}

export const OK: Outcome = { errorCode: NO_ERROR, message: '' };

export function rejection(code: ErrorCode, message: string): Outcome {
  return { errorCode: errorNumber(code), message };
}

export function unknownPartition({ topic, partition }: PartitionName): Outcome {
  return rejection(
    'UNKNOWN_TOPIC_OR_PARTITION',
    `There is no partition ${partition} of a topic "${topic}". Check the name.`,
  );
}

/** Runs the check of one item, which may be rejected on its own. */
export function attempt<T>(plan: () => T): T | RequestError {
  try {
    return plan();
  } catch (error) {
    if (error instanceof RequestError) return error;
    throw error;
  }
}

export function partitionChanges(changes: readonly PartitionChangeRecord[]): MetadataRecord[] {
  return changes.map((value) => ({ record: { kind: 'partitionChange', value } }));
}

/** Changes or rejects each partition of a request on its own. A partition that is named twice changes once. */
export function decideEach<Item>(
  items: readonly Item[],
  decide: (item: Item) => PartitionChangeRecord | Outcome,
): Decision<{ readonly metadataOffset: MetadataOffset; readonly outcomes: readonly Outcome[] }> {
  const changes = new Map<string, PartitionChangeRecord>();
  const outcomes = items.map((item) => {
    const decided = decide(item);
    if ('errorCode' in decided) return decided;
    changes.set(topicPartitionKey(decided.topicId, decided.partition), decided);
    return OK;
  });
  return {
    records: partitionChanges([...changes.values()]),
    respond: (metadataOffset) => ({ metadataOffset, outcomes }),
  };
}

/** Returns which brokers may be elected. */
export function electable(image: ClusterImage): IsActive {
  return (brokerId: NodeId) => isActive(image.brokers.get(brokerId));
}
