import type { AbortSignalLike, Codec, KnownOptions } from '@moldau/base';
import { BATCH_HEADER_BYTES } from '@moldau/records';
import { checkChoice, checkText } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import { BATCH_FRAMING_BYTES_MAX, emptyRequestBytes, REQUEST_BYTES_DEFAULTS } from '../cluster/request-size.ts';
import type { DelayOptions } from '../records/delay-options.ts';

/** Options of `producer.send`. */
export interface SendOptions extends DelayOptions {
  /** Ends the waiting. The record may still be written. */
  readonly signal?: AbortSignalLike;
}

/** Condition for an acknowledgement: none, appended by the leader, or replicated to all in-sync replicas. */
export type Acks = 0 | 1 | 'all';

/** Compression types, with Kafka's names. */
export type CompressionType = 'none' | 'gzip' | 'snappy' | 'lz4' | 'zstd';

const COMPRESSION_TYPES: readonly CompressionType[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];

/** Outcome of one batch, or of records that failed before they were put into a batch. */
export interface DeliveryReport {
  readonly topic: string;
  /** -1 if the records failed before they had a partition, for example because the topic does not exist. */
  readonly partition: number;
  readonly recordCount: number;
  /** Offset of the first record; -1n if it is unknown (acks 0, or an old duplicate). */
  readonly baseOffset: bigint;
  /** How many of the records were dropped, because a job had their id before. Missing unless the broker checked ids. */
  readonly duplicateCount?: number;
  /** The latest leader epoch of the partition that the client knows; -1 if it knows none. */
  readonly leaderEpoch: number;
  /** undefined if the batch was acknowledged. */
  readonly error: MoldauError | undefined;
}

/** Limits and guarantees of a producer. */
export interface ProducerLimits {
  /** Default `all`. With 0 the outcome is unknown, and `send` resolves when the record was passed to the network. */
  readonly acks: Acks;
  /**
   * Whether each record is written exactly once and in order per partition, also after retries. Default true with acks
   * `all`, otherwise false. Without it, one batch per partition is in flight at a time, and a retry may create
   * duplicates.
   */
  readonly idempotent: boolean;
  /**
   * How long a batch waits for more records, in ms; default 0: until the end of the event loop's turn, or until a
   * response makes room. While no other record is unacknowledged, it waits only until the calling code has returned.
   */
  readonly lingerMs: number;
  /**
   * Default `none`. Each batch is compressed as a whole with the codec's default level. Brokers store it unchanged,
   * unless the topic's `compression.type` differs. Batches that would not become smaller are sent uncompressed. Gzip
   * and zstd run outside the event loop; snappy and lz4 run on it in steps. A longer `lingerMs` gives larger batches,
   * which compress better.
   */
  readonly compression: CompressionType;
  /**
   * Size at which a batch is closed, before compression; default 262,144, at least 1,024. A larger record gets its own
   * batch. If a topic's `max.message.bytes`, which limits the sent size, is smaller, rejected batches are split, and
   * later ones are smaller.
   */
  readonly batchBytesMax: number;
  /**
   * Maximum size of a request, like Kafka's `max.request.size`; at least 4,096. Batches are kept small enough for it,
   * and a record that is too large before compression fails with MESSAGE_TOO_LARGE. Without this option, such a record
   * gets a request of its own, and other requests have at most 1,000,000 bytes with `kafka://` addresses. Over gRPC only
   * the batches count, and the default of 1 MiB does not limit `batchBytesMax`.
   */
  readonly requestBytesMax: number;
  /**
   * Maximum size of all records that wait or are in flight, for all partitions together; default 33,554,432 (32 MiB),
   * at least `batchBytesMax`. Compressed copies of batches in flight are not included.
   */
  readonly bufferBytesMax: number;
  /**
   * Maximum time from accepting a record to its acknowledgement or failure, with all attempts and waits, in ms; default
   * 120,000. Also the maximum time that `send` waits for free space in the buffer.
   */
  readonly deliveryTimeoutMs: number;
  /**
   * Whether `deliveryTimeoutMs` leaves out the time in which a broker throttles the producer, or a send waits behind
   * records that get through. A quota or a slow link then fails no record. Default true, but false if `deliveryTimeoutMs` is given.
   */
  readonly waitsForQuota: boolean;
  /** Time without a response or a throttle after which an attempt has failed and is repeated, in ms; default 30,000. */
  readonly requestTimeoutMs: number;
  /**
   * How long a record waits for a topic that no broker knows, in ms. Then it fails with UNKNOWN_TOPIC_OR_PARTITION.
   * Default: 5,000 for a topic that existed before, otherwise 800. By default, a record waits up to `deliveryTimeoutMs`
   * while brokers reject logins that are tried again.
   */
  readonly topicTimeoutMs: number;
}

export interface ProducerOptions<K = Uint8Array, V = Uint8Array> extends Partial<ProducerLimits> {
  /** Default: bytes. */
  readonly key?: Codec<K>;
  /** Default: bytes. */
  readonly value?: Codec<V>;
  /**
   * Called once for each batch that was acknowledged or failed, and for records that failed before they were put into a
   * batch. Each accepted record is counted in exactly one report. Must not throw.
   */
  readonly onDelivery?: (report: DeliveryReport) => void;
  /**
   * What happens to a record whose header `deliver-at` or `deliver-after` cannot be read, or would be ignored by Apache
   * Kafka. Default `fail`: it is rejected. `send` is for programs that pass on the records of others.
   */
  readonly onBadDelay?: 'fail' | 'send';
  /**
   * Permanent name of this producer for transactions: it then sends records only in `transaction(...)`. A producer that
   * is started with the same name aborts the open transaction of the earlier one, whose later calls fail with
   * PRODUCER_FENCED.
   */
  readonly transactionalId?: string;
  /**
   * Time after which the cluster aborts a transaction that is still open, in ms; default 60,000. The broker's
   * `transaction.max.timeout.ms` is the maximum.
   */
  readonly transactionTimeoutMs?: number;
}

export const PRODUCER_OPTIONS: KnownOptions<keyof ProducerOptions> = {
  names: {
    acks: true,
    idempotent: true,
    lingerMs: true,
    compression: true,
    batchBytesMax: true,
    requestBytesMax: true,
    bufferBytesMax: true,
    deliveryTimeoutMs: true,
    waitsForQuota: true,
    requestTimeoutMs: true,
    topicTimeoutMs: true,
    key: true,
    value: true,
    onDelivery: true,
    onBadDelay: true,
    transactionalId: true,
    transactionTimeoutMs: true,
  },
  renamed: {
    enableIdempotence: 'idempotent',
    compressionType: 'compression',
    batchSize: 'batchBytesMax',
    maxRequestSize: 'requestBytesMax',
    bufferMemory: 'bufferBytesMax',
    timeout: 'requestTimeoutMs',
    retry: 'deliveryTimeoutMs',
    retries: 'deliveryTimeoutMs',
  },
  advice: {
    createPartitioner: 'set partition in each record',
    allowAutoTopicCreation: 'create topics with admin.createTopics',
    maxInFlightRequests: 'an idempotent producer keeps the order with several batches in flight',
    metadataMaxAge: 'the producer refreshes its metadata by itself',
  },
};

const OF_THE_PRODUCER = 'it is an option of client.producer';

/** The options of `enqueue`, and of records in a transaction. */
export const DELAY_OPTIONS: KnownOptions<keyof DelayOptions> = {
  names: { delay: true, at: true },
  advice: {
    acks: OF_THE_PRODUCER,
    compression: OF_THE_PRODUCER,
    timeout: 'use deliveryTimeoutMs of client.producer',
    ...Object.fromEntries(
      ['key', 'headers', 'partition', 'timestamp'].map((name) => [name, 'it is a field of the record']),
    ),
  },
};

export const SEND_OPTIONS: KnownOptions<keyof SendOptions> = {
  ...DELAY_OPTIONS,
  names: { ...DELAY_OPTIONS.names, signal: true },
};

const TRANSACTION_TIMEOUT_MS = 60_000;

/** Returns the options for transactions; undefined without a transactional id. @throws MoldauError INVALID_ARGUMENT */
export function transactionOptions(
  {
    transactionalId,
    transactionTimeoutMs = TRANSACTION_TIMEOUT_MS,
  }: Pick<ProducerOptions, 'transactionalId' | 'transactionTimeoutMs'>,
  { idempotent }: ProducerLimits,
): { readonly transactionalId: string; readonly transactionTimeoutMs: number } | undefined {
  if (transactionalId === undefined) return undefined;
  checkText('transactionalId', transactionalId);
  if (transactionalId === '') throw invalid('transactionalId must not be empty');
  if (!idempotent) throw invalid("a producer with transactions needs acks 'all' and must be idempotent");
  if (!Number.isInteger(transactionTimeoutMs) || transactionTimeoutMs < 1 || transactionTimeoutMs >= 2 ** 31)
    throw invalid(`transactionTimeoutMs is in whole ms from 1, not ${transactionTimeoutMs}`);
  return { transactionalId, transactionTimeoutMs };
}

const BATCH_BYTES_MIN = 1024;
const REQUEST_BYTES_MIN = 4096;

/** The limits of a producer, with the one that follows from them. */
export interface ResolvedLimits extends ProducerLimits {
  /** Largest record that fits into a request; Infinity without the option `requestBytesMax`. */
  readonly recordBytesMax: number;
}

/** Returns the options with their defaults. @throws MoldauError INVALID_ARGUMENT */
export function producerLimits(
  options: Partial<ProducerLimits> & Pick<ProducerOptions, 'transactionalId'>,
  { protocol, clientId }: { readonly protocol: 'grpc' | 'kafka'; readonly clientId: string },
): ResolvedLimits {
  // Programs in JavaScript also pass -1, which is 'all' for other clients.
  const acks = Number(options.acks) === -1 ? 'all' : (options.acks ?? 'all');
  checkChoice('acks', acks, [0, 1, 'all']);
  const limits: ProducerLimits = {
    acks,
    idempotent: options.idempotent ?? acks === 'all',
    lingerMs: options.lingerMs ?? 0,
    compression: options.compression ?? 'none',
    batchBytesMax: options.batchBytesMax ?? 256 * 1024,
    requestBytesMax: options.requestBytesMax ?? REQUEST_BYTES_DEFAULTS[protocol],
    bufferBytesMax: options.bufferBytesMax ?? 32 * 1024 * 1024,
    deliveryTimeoutMs: options.deliveryTimeoutMs ?? 120_000,
    waitsForQuota: options.waitsForQuota ?? options.deliveryTimeoutMs === undefined,
    requestTimeoutMs: options.requestTimeoutMs ?? 30_000,
    topicTimeoutMs: options.topicTimeoutMs ?? 5_000,
  };
  const { compression, idempotent, lingerMs, batchBytesMax, bufferBytesMax, deliveryTimeoutMs, requestTimeoutMs } =
    limits;
  if (idempotent && acks !== 'all') throw invalid(`an idempotent producer needs acks 'all', not ${acks}`);
  if (!COMPRESSION_TYPES.includes(compression)) {
    throw invalid(`compression must be one of ${COMPRESSION_TYPES.join(', ')}, not ${String(compression)}`);
  }
  if (!(lingerMs >= 0)) throw invalid(`lingerMs must be at least 0, not ${lingerMs}`);
  if (!(batchBytesMax >= BATCH_BYTES_MIN)) throw invalid(`batchBytesMax must be at least ${BATCH_BYTES_MIN}`);
  if (!(bufferBytesMax >= batchBytesMax)) throw invalid('bufferBytesMax must be at least batchBytesMax');
  if (!(requestTimeoutMs > 0)) throw invalid('requestTimeoutMs must be greater than 0');
  if (!(deliveryTimeoutMs > lingerMs)) throw invalid('deliveryTimeoutMs must be greater than lingerMs');
  if (!(limits.requestBytesMax >= REQUEST_BYTES_MIN))
    throw invalid(`requestBytesMax must be at least ${REQUEST_BYTES_MIN}`);
  const isGiven = options.requestBytesMax !== undefined;
  if (protocol === 'grpc' && !isGiven) return { ...limits, recordBytesMax: Infinity };
  const { transactionalId = '' } = options;
  checkText('transactionalId', transactionalId);
  const roomBytes = limits.requestBytesMax - emptyRequestBytes({ clientId, transactionalId }) - BATCH_FRAMING_BYTES_MAX;
  if (roomBytes < BATCH_BYTES_MIN) throw invalid('clientId and transactionalId leave no room in requestBytesMax');
  const recordBytesMax = isGiven ? roomBytes - BATCH_HEADER_BYTES : Infinity;
  return { ...limits, batchBytesMax: Math.min(batchBytesMax, roomBytes), recordBytesMax };
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
