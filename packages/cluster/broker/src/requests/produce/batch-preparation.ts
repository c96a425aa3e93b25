import { ByteWriter, concatBytes, type Ports, present } from '@moldau/base';
import type { TopicConfig } from '@moldau/metadata';
import {
  assignCreateTime,
  atOnce,
  BATCH_HEADER_BYTES,
  type BatchAt,
  type BatchHeader,
  type Codec,
  codecOf,
  compress,
  compressionCodec,
  DECOMPRESSED_BYTES_MAX,
  DEFAULT_LEVELS,
  decompressAtOnce,
  headerWithCount,
  inSteps,
  partForKafka,
  type RecordBatches,
  recordBatches,
  regularRecords,
  type WalkedRecord,
  walkRecords,
  withRecords,
} from '@moldau/records';
import { DecompressionLanes, releaseDecompressed } from './decompression-lanes.ts';
import {
  checkRecords,
  looksAtRecords,
  malformedBatchError,
  type ProduceRejection,
  produceError,
} from './record-rules.ts';

/** Records up to this size, decompressed, are checked at once: at most a few milliseconds. */
const AT_ONCE_BYTES_MAX = 1024 * 1024;
/** Maximum time for checks in one turn. The other batches of the turn are checked later. */
const TURN_MS_MAX = 10;
/** Time for checks that may still count in later turns. To reset it after each turn costs two passes of the event loop. */
const CARRIED_MS_MAX = 2;

type PreparationPorts = Pick<Ports, 'compression' | 'timers' | 'checksum' | 'clock'>;

/** What the check has noticed in the records of a request. */
interface Noticed {
  /** Whether the topic has declared queues, and a record has the header of an id. */
  hasJobIds?: boolean;
  /** Whether a record has the header of a condition. */
  hasConditions?: boolean;
}

/** The batches as the topic stores them, or the reason why their records are rejected. */
type Prepared = (RecordBatches & Noticed) | ProduceRejection;

/**
 * Opens produced batches, checks their records, repairs them, and converts them to the codec of the topic. The usual
 * batch is done at once, without a copy. One that is large, or must be written again, is done later, in steps.
 */
export class BatchPreparation {
  readonly #ports: PreparationPorts;
  readonly #lanes: DecompressionLanes;
  /** Memory for the records that are decompressed at once. */
  #buffer: Uint8Array | undefined;
  #turnMs = 0;

  constructor(ports: PreparationPorts) {
    this.#ports = ports;
    this.#lanes = new DecompressionLanes(ports);
  }

  /** Checks batches and prepares them for the log. May change the headers within the bytes of `records`. */
  prepare(records: RecordBatches, config: TopicConfig): Prepared | Promise<Prepared> {
    if (records.batches.some(({ header }) => isConverted(header, config))) return this.#prepareLater(records, config);
    if (!looksAtRecords(config)) return records;
    const batches: BatchAt[] = [];
    const prepared = { bytes: records.bytes, batches, hasJobIds: false, hasConditions: false };
    for (const { header, position } of records.batches) {
      const batch = records.bytes.subarray(position, position + header.sizeBytes);
      const checked = this.#withinTurn(batch, header, config, prepared);
      if (checked === undefined) return this.#prepareLater(records, config);
      if ('kind' in checked) return checked;
      batches.push({ header: checked, position });
    }
    return prepared;
  }

  /** Returns one prepared batch without the records at these indexes. It keeps its offsets and sequences, as after compaction. */
  async without(records: RecordBatches, dropped: ReadonlySet<number>, config: TopicConfig): Promise<Prepared> {
    if (dropped.size === 0) return records;
    const { header } = present(records.batches[0], 'a prepared batch');
    const plain = await this.read(records.bytes, header, (all) => recordsWithout(all, header, dropped));
    return this.withRecords(records, { plain, count: header.recordCount - dropped.size }, config);
  }

  /** Returns one prepared batch with other records, which have offsets of that batch. */
  async withRecords(
    records: RecordBatches,
    { plain, count }: { readonly plain: Uint8Array; readonly count: number },
    config: TopicConfig,
  ): Promise<Prepared> {
    const { header } = present(records.batches[0], 'a prepared batch');
    const codec = count === 0 ? undefined : codecOf(compressionCodec(header));
    const batch = await this.#rewriteBatch(headerWithCount(records.bytes, count), plain, codec, config);
    return batch instanceof Uint8Array ? recordBatches(batch) : batch;
  }

  /** Reads the records of a batch that may be compressed, until `visit` returns false. @throws MalformedBytesError */
  async walk(batch: Uint8Array, header: BatchHeader, visit: (record: WalkedRecord) => boolean): Promise<void> {
    const records = batch.subarray(BATCH_HEADER_BYTES, header.sizeBytes);
    await this.#lanes.open({ codec: codecOf(compressionCodec(header)), records }, (plain) =>
      inSteps(walkRecords(plain, header, visit), this.#ports.timers),
    );
  }

  /**
   * Runs steps on the decompressed records of a batch, which they must not keep. Returns a promise unless the batch
   * {@link isReadAtOnce}. @throws MalformedBytesError
   */
  read<T>(batch: Uint8Array, header: BatchHeader, steps: (plain: Uint8Array) => Generator<void, T>): T | Promise<T> {
    const records = batch.subarray(BATCH_HEADER_BYTES, header.sizeBytes);
    if (isReadAtOnce(header)) return atOnce(steps(records));
    const codec = codecOf(compressionCodec(header));
    return this.#lanes.open({ codec, records }, (plain) => inSteps(steps(plain), this.#ports.timers));
  }

  /** Returns the header of the checked batch; undefined if the batch must be done later. */
  #withinTurn(
    batch: Uint8Array,
    header: BatchHeader,
    config: TopicConfig,
    noticed: Noticed,
  ): BatchHeader | ProduceRejection | undefined {
    if (this.#turnMs > TURN_MS_MAX) return undefined;
    const { clock, checksum } = this.#ports;
    const startedMs = clock.nowMs();
    try {
      const codec = codecOf(compressionCodec(header));
      const plain = this.#plainAtOnce(codec, batch.subarray(BATCH_HEADER_BYTES));
      if (plain === undefined) return undefined;
      const found = atOnce(checkRecords(plain, header, config, clock.wallMs()));
      if (codec === 'gzip' || codec === 'zstd') releaseDecompressed(plain);
      if (found.kind === 'rejected') return found;
      noticed.hasJobIds ||= found.hasJobIds;
      noticed.hasConditions ||= found.hasConditions;
      return found.isIrregular ? undefined : assignCreateTime(batch, header, found.maxTimestamp, checksum);
    } catch (error) {
      return malformedBatchError(error);
    } finally {
      this.#spend(clock.nowMs() - startedMs);
    }
  }

  /** @throws MalformedBytesError */
  #plainAtOnce(codec: Codec | undefined, records: Uint8Array): Uint8Array | undefined {
    if (records.length > AT_ONCE_BYTES_MAX) return undefined;
    if (codec === undefined) return records;
    if (partForKafka(codec, records).length < records.length) return undefined;
    this.#buffer ??= new Uint8Array(AT_ONCE_BYTES_MAX);
    const decoding = { bytesMax: AT_ONCE_BYTES_MAX, buffer: this.#buffer, isStrict: true };
    return decompressAtOnce(this.#ports.compression, codec, records, decoding);
  }

  #spend(ms: number): void {
    if (this.#turnMs < CARRIED_MS_MAX && this.#turnMs + ms >= CARRIED_MS_MAX) {
      this.#ports.timers.afterPoll(() => {
        this.#turnMs = 0;
      });
    }
    this.#turnMs += ms;
  }

  async #prepareLater({ bytes, batches }: RecordBatches, config: TopicConfig): Promise<Prepared> {
    const parts: Uint8Array[] = [];
    const noticed: Noticed = {};
    for (const { header, position } of batches) {
      const batch = bytes.subarray(position, position + header.sizeBytes);
      const part = await this.#inLane(batch, header, config, noticed).catch(malformedBatchError);
      if (!(part instanceof Uint8Array)) return part;
      parts.push(part);
    }
    const [only] = parts;
    return { ...recordBatches(parts.length === 1 && only !== undefined ? only : concatBytes(parts)), ...noticed };
  }

  /** @throws MalformedBytesError */
  async #inLane(
    batch: Uint8Array,
    header: BatchHeader,
    config: TopicConfig,
    noticed: Noticed,
  ): Promise<Uint8Array | ProduceRejection> {
    const { clock, timers, checksum } = this.#ports;
    const codec = codecOf(compressionCodec(header));
    const records = partForKafka(codec, batch.subarray(BATCH_HEADER_BYTES));
    return this.#lanes.open({ codec, records, isStrict: true }, async (plain) => {
      const found = await inSteps(checkRecords(plain, header, config, clock.wallMs()), timers);
      if (found.kind === 'rejected') return found;
      assignCreateTime(batch, header, found.maxTimestamp, checksum);
      noticed.hasJobIds ||= found.hasJobIds;
      noticed.hasConditions ||= found.hasConditions;
      if (found.isIrregular) {
        const regular = await inSteps(regularRecords(plain, header.recordCount), timers);
        return this.#rewriteBatch(batch, regular, targetCodec(codec, config), config);
      }
      if (isConverted(header, config)) return this.#rewriteBatch(batch, plain, targetCodec(codec, config), config);
      const isWhole = BATCH_HEADER_BYTES + records.length === batch.length;
      return isWhole ? batch : withRecords(batch, records, codec, checksum);
    });
  }

  /** Returns the batch with these records instead of its own. */
  async #rewriteBatch(
    batch: Uint8Array,
    plain: Uint8Array,
    codec: Codec | undefined,
    config: TopicConfig,
  ): Promise<Uint8Array | ProduceRejection> {
    const { compressionType, compressionLevel, maxMessageBytes } = config;
    if (plain.length > DECOMPRESSED_BYTES_MAX)
      return produceError('MESSAGE_TOO_LARGE', `the repaired records have ${plain.length} bytes: send smaller batches`);
    const records =
      codec === undefined
        ? plain
        : await compress(
            this.#ports,
            codec,
            plain,
            codec === compressionType ? compressionLevel : DEFAULT_LEVELS[codec],
          );
    const sizeBytes = BATCH_HEADER_BYTES + records.length;
    if (sizeBytes <= maxMessageBytes) return withRecords(batch, records, codec, this.#ports.checksum);
    const sizes = `a batch has ${sizeBytes} bytes after recompression (compression.type) or repair`;
    return produceError(
      'MESSAGE_TOO_LARGE',
      `${sizes}, but max.message.bytes is ${maxMessageBytes}: send smaller batches`,
    );
  }
}

function* recordsWithout(
  plain: Uint8Array,
  header: BatchHeader,
  dropped: ReadonlySet<number>,
): Generator<void, Uint8Array> {
  const writer = new ByteWriter(plain.length);
  yield* walkRecords(plain, header, ({ index, start, end }) => {
    if (!dropped.has(index)) writer.bytes(plain.subarray(start, end));
    return true;
  });
  return writer.finish();
}

/** Whether a batch is uncompressed, and small enough for more work on each record than a check. */
export function isReadAtOnce(header: BatchHeader): boolean {
  return compressionCodec(header) === 0 && header.sizeBytes <= AT_ONCE_BYTES_MAX / 4;
}

/** Returns the codec with which the topic stores the batch. Undefined: uncompressed. */
function targetCodec(codec: Codec | undefined, { compressionType }: TopicConfig): Codec | undefined {
  if (compressionType === 'producer') return codec;
  return compressionType === 'uncompressed' ? undefined : compressionType;
}

/** Whether the topic stores the batch with another codec. */
export function isConverted(header: BatchHeader, config: TopicConfig): boolean {
  const codec = codecOf(compressionCodec(header));
  return codec !== targetCodec(codec, config);
}
