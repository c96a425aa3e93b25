import { NO_ERROR, type ProducerId, topicPartitionKey, utf8Decode } from '@moldau/base';
import { fetch, type ResponseOf, ZERO_UUID } from '@moldau/kafka-protocol';
import {
  batchEndOffset,
  isTransactional,
  markerIn,
  readBatchRecords,
  splitBatches,
  wholeBatchesBytes,
} from '@moldau/records';
import type { Witnessed } from '../../ghost/partition-ghost.ts';
import type { World } from '../../world/world.ts';
import type { KafkaCluster, TopicPartition } from './kafka-cluster.ts';
import { LinkLost } from './kafka-link.ts';

const WAIT_MS = 200;
const TIMEOUT_MS = 3_000;
const BYTES_MAX = 1_000_000;
/** Small, so that many responses end in the middle of a transaction. */
const PARTITION_BYTES_MAX = 2_000;
const READ_COMMITTED = 1;
/** The last version that identifies topics by name. */
const BY_NAME_MAX = 12;
/** From this version on, consumers may fetch from followers (KIP-392). */
const ANY_REPLICA_FROM = 11;

type PartitionResponse = ResponseOf<typeof fetch>['responses'][number]['partitions'][number];

/** Reads one partition from its start, skips aborted records as Kafka's consumer does, and reports the rest. */
export class TransactionReader {
  readonly #world: World;
  readonly #cluster: KafkaCluster;
  readonly #at: TopicPartition;
  readonly #isCommittedOnly: boolean;
  readonly #fromAny: boolean;
  position = 0;

  constructor(
    world: World,
    cluster: KafkaCluster,
    at: TopicPartition,
    options: { readonly isCommittedOnly: boolean; readonly fromAny: boolean },
  ) {
    this.#world = world;
    this.#cluster = cluster;
    this.#at = at;
    this.#isCommittedOnly = options.isCommittedOnly;
    this.#fromAny = options.fromAny;
  }

  /** Reads the next records. Returns undefined if the broker does not serve the partition now. */
  async poll(): Promise<readonly Witnessed[] | undefined> {
    const { topic, partition } = this.#at;
    const leader = this.#cluster.leader(topic, partition);
    if (leader === undefined) return undefined;
    const topicId = this.#cluster.topicId(topic);
    try {
      const any = this.#fromAny ? this.#cluster.anyReplica(topic, partition) : undefined;
      const link = any !== undefined && (await any.versionOf(fetch)) >= ANY_REPLICA_FROM ? any : leader.link;
      const partitions = [{ partition, fetchOffset: this.position, partitionMaxBytes: PARTITION_BYTES_MAX }];
      const isolationLevel = this.#isCommittedOnly ? READ_COMMITTED : 0;
      const request = { maxWaitMs: WAIT_MS, minBytes: 1, maxBytes: BYTES_MAX, isolationLevel };
      const response = await link.ask(fetch, () => ({ ...request, topics: [{ topic, topicId, partitions }] }), {
        timeoutMs: TIMEOUT_MS,
        ...(topicId === ZERO_UUID && { versionMax: BY_NAME_MAX }),
      });
      const told = response.responses[0]?.partitions[0];
      if (told?.errorCode !== NO_ERROR) return undefined;
      return this.#take(told);
    } catch (error) {
      if (!(error instanceof LinkLost)) throw error;
      return undefined;
    }
  }

  #take({ records, abortedTransactions }: PartitionResponse): readonly Witnessed[] {
    const bytes = records ?? new Uint8Array(0);
    const from = this.position;
    const aborted = [...(abortedTransactions ?? [])].sort((left, right) => left.firstOffset - right.firstOffset);
    const skipped = new Set<ProducerId>();
    const found: Witnessed[] = [];
    for (const { header, position } of splitBatches(bytes.subarray(0, wholeBatchesBytes(bytes)))) {
      const end = batchEndOffset(header);
      while ((aborted[0]?.firstOffset ?? end) < end) skipped.add(aborted.shift()?.producerId ?? -1);
      const marker = markerIn(bytes, header, position);
      if (marker?.outcome === 'abort') skipped.delete(header.producerId);
      const isVisible = marker === undefined && !(isTransactional(header) && skipped.has(header.producerId));
      for (const { offset, value } of isVisible ? readBatchRecords(bytes, header, position) : []) {
        if (offset >= from) found.push({ offset, value: value === null ? '' : utf8Decode(value) });
      }
      this.position = Math.max(this.position, end);
    }
    if (this.position === from) return [];
    const { ghost } = this.#world;
    const key = topicPartitionKey(ghost.topicIds.get(this.#at.topic) ?? '', this.#at.partition);
    const isCommittedOnly = this.#isCommittedOnly;
    ghost.transactionSeen({ kind: 'read', key, isCommittedOnly, from, to: this.position, records: found });
    return found;
  }
}
