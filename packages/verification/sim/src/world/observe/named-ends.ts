import { NO_ERROR, type NodeId, type Offset, type PartitionId, type TopicId, topicPartitionKey } from '@moldau/base';
import { partitionOf } from '@moldau/metadata';
import { ApiService, type ListOffsetsItem, type ListOffsetsRequest, type ListOffsetsResponse } from '@moldau/proto';
import { newestImage, replicaOf } from '../../checkers/partition-state.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import type { Observation } from '../../observation.ts';
import { BROKER_IDS, brokerAddress, SPARE_BROKER_IDS } from '../names.ts';
import type { Tap } from '../tapped-rpc.ts';

const LATEST = -1;

interface TapContext {
  readonly ghost: Ghost;
  readonly watch: { readonly observation: Observation };
}

/**
 * Call before asking the broker for the partition's end offset. If metadata names the broker as leader during the whole
 * request, the response must not be below what was known when it was sent. Any other broker may be behind without knowing
 * it. Returns the function that judges the response; undefined if there is nothing to judge.
 */
export function awaitNamedEnd(
  world: TapContext,
  brokerId: NodeId | undefined,
  { topicId, partition }: { readonly topicId: TopicId; readonly partition: PartitionId },
): ((offset: Offset) => void) | undefined {
  const leads = (): boolean => {
    const image = newestImage(world.watch.observation);
    return brokerId !== undefined && image !== undefined && partitionOf(image, topicId, partition)?.leader === brokerId;
  };
  const least = world.ghost.partition(topicPartitionKey(topicId, partition))?.trueHighWatermark;
  if (least === undefined || !leads()) return undefined;
  return (offset) => {
    if (offset >= least || !leads()) return;
    world.ghost.shortEndSeen(
      `broker ${brokerId} returns ${offset} as the end of ${topicId}:${partition}, but ${least} was known`,
    );
  };
}

/** Judges the end offsets that brokers return to gRPC clients. */
export function namedEndsTap(world: TapContext): Tap {
  return {
    asked(path, request, address) {
      if (!isListOffsets(path, request)) return undefined;
      const brokerId = [...BROKER_IDS, ...SPARE_BROKER_IDS].find((each) => brokerAddress(each) === address);
      const broker = world.watch.observation.brokers.find((each) => each.brokerId === brokerId);
      // With `readCommitted` the end of a partition is the start of its first open transaction.
      const endsEarlier = ({ topicId, partition }: ListOffsetsItem): boolean => {
        const replica = broker && replicaOf(broker, topicPartitionKey(topicId, partition));
        return request.readCommitted && replica !== undefined && replica.lastStableOffset < replica.highWatermark;
      };
      const judges = request.items.map((item) =>
        item.timestamp === LATEST && !endsEarlier(item) ? awaitNamedEnd(world, brokerId, item) : undefined,
      );
      return (response) => {
        if (!isResponse(path, response)) return;
        for (const [index, { errorCode, offset }] of response.results.entries()) {
          if (errorCode === NO_ERROR) judges[index]?.(offset);
        }
      };
    },
  };
}

/** The path determines the message type. */
function isListOffsets(path: string, _message: unknown): _message is ListOffsetsRequest {
  return path === ApiService.listOffsets.path;
}

function isResponse(path: string, _message: unknown): _message is ListOffsetsResponse {
  return path === ApiService.listOffsets.path;
}
