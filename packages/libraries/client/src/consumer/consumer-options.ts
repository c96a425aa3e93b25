import type { AbortSignalLike, Codec } from '@moldau/base';
import { checkText } from '../checks.ts';
import { MoldauError } from '../errors.ts';
import type { AssignorName } from '../group/assignor.ts';
import type { CustomAssignor } from '../group/custom-assignor.ts';
import type { PartitionName } from '../partition-name.ts';

/**
 * Position at which reading starts: the start or the end of the log, an offset, or the first record with this Unix time
 * in ms or a later one. If there is no such record, the end.
 */
export type StartFrom = 'earliest' | 'latest' | bigint | { readonly timestamp: number };

/** A partition, or all partitions of a topic if `partition` is missing. */
export interface Assignment {
  readonly topic: string;
  readonly partition?: number | undefined;
  readonly from: StartFrom;
}

/**
 * Handling of records that were sent in transactions. `read-committed`: only those of committed transactions, so a
 * partition is read up to the start of its first open transaction. `read-uncommitted`: all, also those that are aborted
 * later. Records without a transaction are read either way.
 */
export type Isolation = 'read-committed' | 'read-uncommitted';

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
  /** Default `read-committed`. */
  readonly isolation?: Isolation;
  /**
   * Zone of this program, as the brokers there have it in `broker.rack`; at most 255 characters. If the cluster's
   * `replica.selector.class` is rack-aware, records are read from an in-sync replica in this zone (KIP-392). The leader
   * serves them when there is none, or when it fails. Default: always the leader.
   */
  readonly rack?: string | undefined;
  /** Ends loops over the consumer with ABORTED. */
  readonly signal?: AbortSignalLike;
}

/** Options of a consumer with fixed partitions. */
export interface AssignmentOptions<K = Uint8Array, V = Uint8Array> extends ReadOptions<K, V> {
  readonly assignments: readonly Assignment[];
  /**
   * Handling of an offset that the log does not contain, for example after retention. Default `fail`, which throws
   * OFFSET_OUT_OF_RANGE.
   */
  readonly onOffsetOutOfRange?: 'fail' | 'earliest' | 'latest';
  /**
   * How long the consumer waits for a topic that no broker knows, in ms. Then it fails with UNKNOWN_TOPIC_OR_PARTITION,
   * also when the topic was deleted during reading. Default: 5,000 for a topic that existed before, otherwise 800.
   */
  readonly topicTimeoutMs?: number;
}

/** Callbacks for changes of a group member's partitions. An error that they throw ends the loop over the consumer. */
export interface RebalanceListener {
  /** Called with new partitions, before their first record is delivered. May call `seek`. */
  onAssigned?(partitions: readonly PartitionName[]): void | Promise<void>;
  /** Called before partitions move to another member. The last opportunity to commit for them. */
  onRevoked?(partitions: readonly PartitionName[]): void | Promise<void>;
  /** Called with partitions that another member may already read. Nothing can be committed for them. */
  onLost?(partitions: readonly PartitionName[]): void | Promise<void>;
}

/** Start position of partitions without a committed offset, and of offsets that the log no longer contains. */
export type OffsetReset =
  | 'earliest'
  | 'latest'
  /** Fail with NO_COMMITTED_OFFSET or OFFSET_OUT_OF_RANGE, until a `seek`. */
  | 'none'
  /** The first record that is at most this old (KIP-1106). */
  | { readonly durationMs: number };

/**
 * A member assigns the partitions of a group with `classic`, and the coordinator does with `consumer` (KIP-848).
 * Then only the members whose partitions change take part in a rebalance.
 */
export type GroupProtocolName = 'classic' | 'consumer';

/** Options of a group member. */
export interface MembershipOptions {
  /** Name of the group. Its members share the partitions and continue at the committed offsets. */
  readonly group: string;
  /**
   * Names of the topics, or a pattern or test for the names of all topics except internal ones (`__...`). Topics that
   * are created later are read too.
   */
  readonly topics: readonly string[] | RegExp | ((topic: string) => boolean);
  /**
   * Default `classic`. `consumer` needs Moldau with level 6 of `metadata.version`, or Kafka 4. The assignor and the times of
   * sessions and heartbeats are then settings of the brokers. A group changes its protocol when its members restart one
   * after the other.
   */
  readonly groupProtocol?: GroupProtocolName;
  /** Default `earliest`, so that the group skips no records. */
  readonly autoOffsetReset?: OffsetReset;
  /**
   * Assignors that this member supports, the preferred one first. All members must have one in common. Default
   * `['cooperative-sticky']`, with which partitions that do not move are read during a rebalance. `range` is added
   * automatically in a group whose members do not support it, such as librdkafka's by default. If the list contains
   * `range`, all members give up all partitions in each rebalance, as in Kafka (KIP-429). So a group changes its
   * assignor with two rolling restarts.
   */
  readonly assignors?: readonly (AssignorName | CustomAssignor)[];
  /**
   * Permanent name of this member (KIP-345). After a restart within the session timeout it gets the same partitions
   * without a rebalance. Two members must not use the same name at the same time: the older one ends with
   * FENCED_INSTANCE_ID.
   */
  readonly instanceId?: string;
  /** Whether `close()` leaves the group, so that the partitions move at once. Default: only without `instanceId`. */
  readonly leavesOnClose?: true;
  /**
   * Whether to commit processed records every {@link autoCommitIntervalMs}, before partitions are given up, and in
   * `close()`. Records count as processed when the loop requests the next ones. Default true.
   */
  readonly autoCommit?: boolean;
  /** In ms, at least 1; default 5,000. */
  readonly autoCommitIntervalMs?: number;
  /**
   * Time without a heartbeat after which the group removes the member, in ms. The broker allows 6,000 to 1,800,000.
   * Default 45,000.
   */
  readonly sessionTimeoutMs?: number;
  /** Time between heartbeats, in ms; at most a third of the session timeout. Default 3,000. */
  readonly heartbeatIntervalMs?: number;
  /**
   * Maximum time between two requests of the loop for records, in ms; default 300,000. After it, other members get the
   * partitions until the loop requests records again. A rebalance waits this long for the loop to finish its current
   * records.
   */
  readonly maxPollIntervalMs?: number;
  /** Time between checks for new, grown and deleted topics, in ms; default 30,000. */
  readonly metadataMaxAgeMs?: number;
  readonly listener?: RebalanceListener;
}

/** Options of a consumer that shares topics with the other members of its group. */
export interface GroupOptions<K = Uint8Array, V = Uint8Array> extends ReadOptions<K, V>, MembershipOptions {}

/** Options of a consumer: with `assignments` it reads fixed partitions, with `group` and `topics` it joins a group. */
export type ConsumerOptions<K = Uint8Array, V = Uint8Array> = AssignmentOptions<K, V> | GroupOptions<K, V>;

export function isOfGroup<K, V>(options: ConsumerOptions<K, V>): options is GroupOptions<K, V> {
  return 'group' in options;
}

export function startAfterReset(reset: Exclude<OffsetReset, 'none'>, nowWallMs: number): StartFrom {
  return typeof reset === 'object' ? { timestamp: Math.max(Math.floor(nowWallMs - reset.durationMs), 0) } : reset;
}

export const ISOLATION: Isolation = 'read-committed';
export const AUTO_OFFSET_RESET: OffsetReset = 'earliest';
export const PREFETCH_BYTES: number = 16 * 1024 * 1024;
/** With a smaller share, each batch would need a fetch of its own. */
export const PARTITION_CREDIT_BYTES_MIN: number = 64 * 1024;

/** @throws MoldauError INVALID_ARGUMENT */
export function checkIsolation(isolation: Isolation): void {
  if (isolation === 'read-committed' || isolation === 'read-uncommitted') return;
  const message = `isolation must be read-committed or read-uncommitted, not ${String(isolation)}`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}

/** As for the rack of a broker. */
const RACK_LENGTH_MAX = 255;

/** @throws MoldauError INVALID_ARGUMENT */
export function checkRack(rack: string): void {
  checkText('rack', rack);
  if (rack.length <= RACK_LENGTH_MAX) return;
  throw new MoldauError('INVALID_ARGUMENT', `rack must have at most ${RACK_LENGTH_MAX} characters, not ${rack.length}`);
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkStart(from: StartFrom): void {
  const ok =
    from === 'earliest' ||
    from === 'latest' ||
    (typeof from === 'bigint' && from >= 0n && from <= BigInt(Number.MAX_SAFE_INTEGER)) ||
    (typeof from === 'object' && Number.isSafeInteger(from.timestamp) && from.timestamp >= 0);
  if (!ok) {
    throw new MoldauError(
      'INVALID_ARGUMENT',
      `a start position must be 'earliest', 'latest', an offset as bigint or {timestamp} in ms, not ${String(from)}`,
    );
  }
}
