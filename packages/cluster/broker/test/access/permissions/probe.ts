import { type ErrorCode, pureChecksum } from '@moldau/base';
import * as kafka from '@moldau/kafka-protocol';
import { type DescribePositionsResponse, KeptShareState } from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import type { AclWorld } from './acl-world.ts';

/** The resources that a request names. */
export interface Scene {
  readonly world: AclWorld;
  readonly topic: string;
  readonly topicId: string;
  readonly groupId: string;
  readonly transactionalId: string;
  readonly producer: { readonly producerId: number; readonly producerEpoch: number };
}

/** One request for a row of docs/reference/permissions.md. */
export type Probe = readonly [
  row: string,
  send: (scene: Scene) => Promise<unknown>,
  more?: {
    /** Runs before, with all rights. */
    readonly after?: (scene: Scene) => Promise<unknown>;
    /** The request creates its topic. */
    readonly isNew?: boolean;
    /** The response when it is allowed, if that is no success. */
    readonly gets?: ErrorCode;
  },
];

export const DIRECTORY_ID = 'AAAAAAAAAAAAAAAAAAAAAg';

export function batch(producer?: Scene['producer']): Uint8Array {
  const builder = new BatchBuilder(
    producer === undefined ? {} : { producer: { ...producer, baseSequence: 0 }, transactional: true },
  );
  builder.append({ key: null, value: Uint8Array.of(1), headers: [] }, 1000);
  return builder.finish(pureChecksum);
}

export function produce({ world, topic }: Pick<Scene, 'world' | 'topic'>) {
  return world.ask(kafka.produce, 9, {
    acks: -1,
    timeoutMs: 1000,
    topicData: [{ name: topic, partitionData: [{ index: 0, records: batch() }] }],
  });
}

export const COMMITTED = [{ partitionIndex: 0, committedOffset: 0, committedMetadata: '' }];

export function commit({ world, groupId, topic }: Scene) {
  return world.ask(kafka.offsetCommit, 8, { groupId, topics: [{ name: topic, partitions: COMMITTED }] });
}

export function joinAsConsumer({ world, groupId, topic }: Scene) {
  return world.ask(kafka.consumerGroupHeartbeat, 1, {
    groupId,
    memberId: 'm',
    memberEpoch: 0,
    rebalanceTimeoutMs: 30_000,
    subscribedTopicNames: [topic],
    topicPartitions: [],
  });
}

export function beginTransaction({ world, transactionalId, producer, topic }: Scene) {
  return world.ask(kafka.addPartitionsToTxn, 3, {
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name: topic, partitions: [0] }],
  });
}

export function setShareOffset({ world, groupId, topic }: Scene) {
  return world.ask(kafka.alterShareGroupOffsets, 0, {
    groupId,
    topics: [{ topicName: topic, partitions: [{ partitionIndex: 0, startOffset: 0 }] }],
  });
}

/** Returns the queues in a response by their names, as the test looks for them. */
export function queuesIn({ states }: DescribePositionsResponse, { topic }: Scene): string[] {
  return states.map(({ state }) => `${KeptShareState.decode(state).groupId} ${topic}`);
}
