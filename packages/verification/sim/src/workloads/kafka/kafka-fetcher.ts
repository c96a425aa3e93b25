import {
  type ErrorCode,
  errorCodeFromNumber,
  isRetriable,
  NO_ERROR,
  NO_LEADER_EPOCH,
  topicPartitionKey,
  utf8Decode,
} from '@moldau/base';
import { fetch, offsetForLeaderEpoch, type ResponseOf } from '@moldau/kafka-protocol';
import {
  batchEndOffset,
  isChecksumRight,
  isProducerReset,
  readBatchRecords,
  splitBatches,
  wholeBatchesBytes,
} from '@moldau/records';
import { InvariantViolation } from '../../checkers/checker.ts';
import { consistentRead } from '../../checkers/replication/consistent-read.ts';
import type { World } from '../../world/world.ts';
import { FetchSession, type WantedFetch } from './fetch-session.ts';
import type { KafkaCluster, TopicPartition } from './kafka-cluster.ts';
import { type KafkaLink, LinkLost } from './kafka-link.ts';

const TIMEOUT_MS = 2_000;
const NO_RECORDS = new Uint8Array(0);
/** From this version on, Fetch itself detects that the log was truncated below the fetch position. */
const FINDS_TRUNCATION_FROM = 12;
/** From this version on, consumers may fetch from followers (KIP-392). */
const ANY_REPLICA_FROM = 11;
/** Error codes that are worth a retry, in addition to those that Kafka marks as retriable. */
const REPEATABLE: readonly ErrorCode[] = ['UNKNOWN_TOPIC_ID', 'OFFSET_NOT_AVAILABLE'];

type PartitionResponse = ResponseOf<typeof fetch>['responses'][number]['partitions'][number];

/** How far a partition was read. */
export interface Position extends TopicPartition {
  /** Undefined until the partition's first offset is known. */
  offset: number | undefined;
  /** Leader epoch of the last record read. */
  epoch: number;
  /** Leader epoch in which the position was last validated. */
  validatedEpoch: number;
}

export interface FetchedRecord extends TopicPartition {
  readonly offset: number;
  readonly key: string;
  /** Undefined for a record that deletes its key. */
  readonly value: string | undefined;
}

/** Reads partitions from their leaders or from any replica, and reports the records to the ghost. */
export class KafkaFetcher {
  readonly #world: World;
  readonly #cluster: KafkaCluster;
  readonly #sessions = new WeakMap<KafkaLink, FetchSession>();
  readonly #positions = new Map<string, Position>();
  readonly #from: 'leaders' | 'any replica';
  #isStale = false;

  constructor(world: World, cluster: KafkaCluster, from: 'leaders' | 'any replica' = 'leaders') {
    this.#world = world;
    this.#cluster = cluster;
    this.#from = from;
  }

  get positions(): Iterable<Position> {
    return this.#positions.values();
  }

  position(name: string): Position | undefined {
    return this.#positions.get(name);
  }

  /** @param offset undefined to read from the start */
  add({ topic, partition }: TopicPartition, offset: number | undefined, epoch: number): void {
    const position = { topic, partition, offset, epoch, validatedEpoch: NO_LEADER_EPOCH };
    this.#positions.set(`${topic}/${partition}`, position);
  }

  drop(name: string): void {
    this.#positions.delete(name);
  }

  /** Sends one fetch to each broker concerned. The next poll retries what could not be read. */
  async poll(waitMs: number): Promise<readonly FetchedRecord[]> {
    if (this.#isStale) await this.#refresh();
    const asked = new Map<KafkaLink, WantedFetch[]>();
    for (const position of [...this.#positions.values()]) {
      try {
        const ready = await this.#prepare(position);
        if (ready !== undefined) asked.set(ready.link, [...(asked.get(ready.link) ?? []), ready.wanted]);
      } catch (error) {
        this.#lost(error);
      }
    }
    const all = await Promise.all([...asked].map(([link, wanted]) => this.#fetch(link, wanted, waitMs)));
    return all.flat();
  }

  async #refresh(): Promise<void> {
    const topics = [...new Set([...this.#positions.values()].map(({ topic }) => topic))];
    this.#isStale = topics.length > 0 && !(await this.#cluster.refresh(topics));
  }

  async #prepare(position: Position): Promise<{ link: KafkaLink; wanted: WantedFetch } | undefined> {
    const { topic, partition } = position;
    const leader = this.#cluster.leader(topic, partition);
    if (leader === undefined) this.#isStale = true;
    position.offset ??= await this.#cluster.offset(position, 'earliest');
    if (position.offset === undefined) this.#isStale = true;
    if (leader === undefined || position.offset === undefined) return undefined;
    const { leaderEpoch } = leader.place;
    if (!(await this.#isValid(position, leader.link, leaderEpoch))) return undefined;
    const { offset } = position;
    const topicId = this.#cluster.topicId(topic);
    const link = await this.#linkTo(position, leader.link);
    const isOfLeader = link === leader.link;
    const wanted = { topic, topicId, partition, offset, leaderEpoch, lastFetchedEpoch: position.epoch, isOfLeader };
    const version = await link.versionOf(fetch);
    return {
      link,
      wanted: version >= FINDS_TRUNCATION_FROM ? wanted : { ...wanted, lastFetchedEpoch: -1 },
    };
  }

  async #linkTo({ topic, partition }: Position, leader: KafkaLink): Promise<KafkaLink> {
    if (this.#from === 'leaders') return leader;
    const link = this.#cluster.anyReplica(topic, partition) ?? leader;
    return (await link.versionOf(fetch)) >= ANY_REPLICA_FROM ? link : leader;
  }

  /**
   * After a change of leader, a client whose Fetch version does not detect truncation must validate its position first
   * (KIP-320).
   */
  async #isValid(position: Position, link: KafkaLink, leaderEpoch: number): Promise<boolean> {
    const { topic, partition, epoch, offset = 0 } = position;
    if (epoch < 0 || leaderEpoch < 0 || leaderEpoch <= position.validatedEpoch) return true;
    if ((await link.versionOf(fetch)) >= FINDS_TRUNCATION_FROM) return true;
    const asked = { partition, currentLeaderEpoch: leaderEpoch, leaderEpoch: epoch };
    const response = await link.ask(
      offsetForLeaderEpoch,
      (version) => ({ topics: [{ topic, partitions: [asked] }], ...(version >= 3 && { replicaId: -1 }) }),
      { timeoutMs: TIMEOUT_MS },
    );
    const told = response.topics[0]?.partitions[0];
    if (told?.errorCode !== NO_ERROR) {
      this.#isStale = true;
      return false;
    }
    position.validatedEpoch = leaderEpoch;
    if (told.endOffset >= offset && told.leaderEpoch === epoch) return true;
    this.#cut(position, told.endOffset, `epoch ${epoch} ends as ${told.leaderEpoch} at ${told.endOffset}`);
    return false;
  }

  async #fetch(link: KafkaLink, wanted: readonly WantedFetch[], waitMs: number): Promise<FetchedRecord[]> {
    const session = this.#sessions.get(link) ?? new FetchSession(link);
    this.#sessions.set(link, session);
    try {
      const { partitions, endpoints } = await session.fetch(wanted, waitMs);
      return partitions.flatMap((each) => this.#take(each.wanted, each.told, endpoints));
    } catch (error) {
      this.#lost(error);
      return [];
    }
  }

  #take(
    wanted: WantedFetch,
    told: PartitionResponse,
    endpoints: ResponseOf<typeof fetch>['nodeEndpoints'],
  ): FetchedRecord[] {
    const position = this.#positions.get(`${wanted.topic}/${wanted.partition}`);
    // The partition was dropped or repositioned while the response was in flight.
    if (position?.offset !== wanted.offset) return [];
    const { errorCode, divergingEpoch, currentLeader } = told;
    if (errorCode !== NO_ERROR) {
      const code = errorCodeFromNumber(errorCode);
      this.#isStale = true;
      // A follower may have deleted old records earlier than the leader. Only the leader's response says that a position
      // is gone.
      if (code === 'OFFSET_OUT_OF_RANGE' && !wanted.isOfLeader) return [];
      if (code === 'OFFSET_OUT_OF_RANGE') this.#cut(position, undefined, 'the position is out of range');
      else if (isRetriable(code) || REPEATABLE.includes(code)) this.#cluster.learn(position, currentLeader, endpoints);
      else throw new Error(`Fetch of ${wanted.topic}/${wanted.partition} failed with the unexpected error ${code}`);
      return [];
    }
    if (divergingEpoch.endOffset >= 0) {
      this.#cut(position, divergingEpoch.endOffset, `the logs diverge at ${divergingEpoch.endOffset}`);
      return [];
    }
    return this.#read(position, told.records ?? NO_RECORDS);
  }

  #read(position: Position, bytes: Uint8Array): FetchedRecord[] {
    const { topic, partition } = position;
    const found: FetchedRecord[] = [];
    const key = topicPartitionKey(this.#world.ghost.topicIds.get(topic) ?? '', partition);
    const { checksum } = this.#cluster.ports;
    for (const { header, position: at } of splitBatches(bytes.subarray(0, wholeBatchesBytes(bytes)))) {
      if (!isChecksumRight(bytes, header, checksum, at)) throw new Error(`a batch of ${topic}/${partition} is damaged`);
      // A broker sends a marker in place of batches that compaction has emptied.
      const isCompacted = this.#world.ghost.partition(key)?.compaction !== undefined;
      const records = isCompacted && isProducerReset(header) ? [] : readBatchRecords(bytes, header, at);
      for (const { offset, key: recordKey, value } of records) {
        if (offset < (position.offset ?? 0)) continue;
        if (offset !== position.offset && !isCompacted) {
          const gap = `${topic}/${partition} continues with offset ${offset} instead of ${position.offset}`;
          this.#world.fail(new InvariantViolation(consistentRead.name, gap));
        }
        const text = value === null ? undefined : utf8Decode(value);
        this.#world.ghost.witness('consumed', key, { offset, value: text ?? '' });
        found.push({ topic, partition, offset, key: utf8Decode(recordKey ?? NO_RECORDS), value: text });
        position.offset = offset + 1;
      }
      // Compaction may have removed the last records of the batch, or all.
      position.offset = Math.max(position.offset ?? 0, batchEndOffset(header));
      position.epoch = header.leaderEpoch;
    }
    return found;
  }

  /**
   * Handles a position that no longer exists. Records of a promised partition may disappear only by retention or
   * deletion.
   */
  #cut(position: Position, endOffset: number | undefined, why: string): void {
    const { ghost, hasPlantedBug } = this.#world;
    const { topic, partition, offset = 0 } = position;
    const known = ghost.partition(topicPartitionKey(ghost.topicIds.get(topic) ?? '', partition));
    const isDeleted = offset < (known?.legalStart ?? 0);
    if (known !== undefined && !isDeleted && !hasPlantedBug) {
      throw new InvariantViolation(
        consistentRead.name,
        `a Kafka consumer of ${topic}/${partition} has read up to ${offset}, but ${why}`,
      );
    }
    position.offset = isDeleted ? undefined : endOffset;
    position.epoch = NO_LEADER_EPOCH;
  }

  #lost(error: unknown): void {
    if (!(error instanceof LinkLost)) throw error;
    this.#isStale = true;
  }
}
