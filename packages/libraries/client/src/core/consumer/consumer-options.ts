import type { AbortSignalLike, Codec } from '@moldau/base';
import { checkChoice, checkText } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import type { PartitionName } from '../base/partition-name.ts';
import type { Isolation } from '../cluster/isolation.ts';
import type { HistoryCheck } from './fetch/history-check.ts';
import type { OnOffsetOutOfRange, StartFrom } from './fetch/start-position.ts';
import type { MembershipOptions } from './group/membership-options.ts';

/** A partition, or all partitions of a topic if `partition` is missing. */
export interface Assignment {
  readonly topic: string;
  readonly partition?: number | undefined;
  readonly from: StartFrom;
  /**
   * The `leaderEpoch` of the batch that was read before the offset `from`; -1 if it is unknown. The consumer fails with
   * LOG_TRUNCATED if a restore or an unclean election has removed those records since.
   */
  readonly leaderEpoch?: number | undefined;
}

/** The offset after the last record of a partition that is to be read. */
export interface EndOffset extends PartitionName {
  readonly offset: bigint;
}

/**
 * Where reading ends. `end`: at the ends that the partitions have when the consumer starts; with `read-committed`, that
 * is before the first open transaction. A list: at these offsets, one for each assigned partition. The consumer waits
 * for offsets that are not written yet, and with `read-committed` for the transactions that are open below them.
 */
export type ReadUntil = 'end' | readonly EndOffset[];

/** Options of all consumers. */
export interface ReadOptions<K = Uint8Array, V = Uint8Array> {
  /** Default: bytes. */
  readonly key?: Codec<K>;
  /** Default: bytes. */
  readonly value?: Codec<V>;
  /**
   * Maximum size of the records that were fetched and not delivered, for all partitions together; default 16,777,216
   * (16 MiB). Each partition gets an equal share of at least 65,536 bytes. The last batch of a share may exceed it.
   * Compressed batches count with their compressed size. In addition, two batches of each partition are kept
   * decompressed. Each may grow to 256 MiB; larger ones fail with CORRUPT_MESSAGE.
   */
  readonly prefetchBytes?: number;
  /**
   * Handling of a record that a codec rejects: `fail` throws BAD_RECORD and keeps the position before the record,
   * `skip` skips it, `raw` delivers it with `bad` set. Default `fail`. `skip` and `raw` also skip batches that are
   * corrupt in the log, with a warning.
   */
  readonly onBadRecord?: 'fail' | 'skip' | 'raw';
  /**
   * Handling of a position that the log does not contain, for example after retention. Default `fail`, which throws a
   * `PositionLostError`, or a `MissedDeletionsError` if compaction has dropped unread tombstones. The others go on at
   * that end of the log, and ignore dropped tombstones.
   */
  readonly onOffsetOutOfRange?: OnOffsetOutOfRange | undefined;
  /** Default `read-committed`. */
  readonly isolation?: Isolation;
  /**
   * Zone of this program, as the brokers there have it in `broker.rack`; at most 255 characters. If the cluster's
   * `replica.selector.class` is rack-aware, records are read from an in-sync replica in this zone (KIP-392). The leader
   * serves them when there is none, or when it fails. Default: always the leader.
   */
  readonly rack?: string | undefined;
  /**
   * Replaces the check for missed deletions, for programs that store their own positions or read from Apache Kafka.
   * Returns the `CopyHistory` of a partition, the same one on each call.
   */
  readonly history?: ((partition: PartitionName) => HistoryCheck | undefined) | undefined;
  /** Ends loops over the consumer with ABORTED. */
  readonly signal?: AbortSignalLike;
}

/** Options of a consumer with fixed partitions. */
export interface AssignmentOptions<K = Uint8Array, V = Uint8Array> extends ReadOptions<K, V> {
  readonly assignments: readonly Assignment[];
  /**
   * Loops and `run` finish when all partitions are read to their ends. A partition whose position is at or after its end
   * delivers nothing. A seek does not move the end. Default: no end.
   */
  readonly until?: ReadUntil | undefined;
  /**
   * How long the consumer waits for a topic that no broker knows, in ms. Then it fails with UNKNOWN_TOPIC_OR_PARTITION,
   * also when the topic was deleted during reading. Default: 5,000 for a topic that existed before, otherwise 800.
   */
  readonly topicTimeoutMs?: number;
}

/** Options of a consumer that shares topics with the other members of its group. */
export interface GroupOptions<K = Uint8Array, V = Uint8Array> extends ReadOptions<K, V>, MembershipOptions {}

/** Options of a consumer: with `assignments` it reads fixed partitions, with `group` and `topics` it joins a group. */
export type ConsumerOptions<K = Uint8Array, V = Uint8Array> = AssignmentOptions<K, V> | GroupOptions<K, V>;

export function isOfGroup<K, V>(options: ConsumerOptions<K, V>): options is GroupOptions<K, V> {
  return 'group' in options;
}

export const PREFETCH_BYTES: number = 16 * 1024 * 1024;

/** A misspelt choice would act as another one, and skip records. @throws MoldauError INVALID_ARGUMENT */
export function checkReadOptions<K, V>(options: ConsumerOptions<K, V>): void {
  const { onBadRecord, prefetchBytes = PREFETCH_BYTES } = options;
  checkChoice('onBadRecord', onBadRecord, ['fail', 'skip', 'raw']);
  checkChoice('onOffsetOutOfRange', options.onOffsetOutOfRange, ['fail', 'earliest', 'latest']);
  if (!(prefetchBytes >= 0))
    throw new MoldauError('INVALID_ARGUMENT', `prefetchBytes must be at least 0, not ${prefetchBytes}`);
}

/** Maximum length of `rack`, as for the rack of a broker. */
const RACK_LENGTH_MAX = 255;

/** @throws MoldauError INVALID_ARGUMENT */
export function checkRack(rack: string): void {
  checkText('rack', rack);
  if (rack.length <= RACK_LENGTH_MAX) return;
  throw new MoldauError('INVALID_ARGUMENT', `rack must have at most ${RACK_LENGTH_MAX} characters, not ${rack.length}`);
}
