import {
  counter,
  gauge,
  type MetricSample,
  type Ports,
  type RecordError,
  type RecordValidator,
  type SchemaRules,
  yieldToIo,
} from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  codecOf,
  compressionCodec,
  type RecordBatches,
  walkRecords,
} from '@moldau/records';
import { tryAgain } from '../transactions/transaction-starts.ts';
import { DecompressionLanes } from './decompression-lanes.ts';
import { malformedBatchError, type ProduceRejection, produceError } from './record-rules.ts';

/** Records for one call of the validator. With more, the list of their fields could be larger than the batch. */
const SLICE_RECORDS_MAX = 2000;
/** Records of one batch that a rejection names. The producer learns of the others when it sends the rest again. */
const ERRORS_MAX = 1000;
/** The default timeout of a request. No producer waits for a later response. */
const BATCH_MS_MAX = 30_000;

type ValidationPorts = Pick<Ports, 'compression' | 'timers' | 'clock'>;

/** A topic that validates its records. */
interface ValidatingTopic {
  readonly topic: string;
  readonly rules: SchemaRules;
}

/**
 * Decides whether the keys and values of batches fit their schemas. It has its own limit of concurrent work, so that a
 * slow registry does not delay the preparation of batches for other topics.
 */
export class SchemaValidation {
  readonly #ports: ValidationPorts;
  readonly #validator: RecordValidator | undefined;
  readonly #lanes: DecompressionLanes;
  #validRecords = 0;
  #invalidRecords = 0;
  #undecidedBatches = 0;

  constructor(ports: ValidationPorts, validator: RecordValidator | undefined) {
    this.#ports = ports;
    this.#validator = validator;
    this.#lanes = new DecompressionLanes(ports);
  }

  /** Returns why the batches are rejected; undefined if all their records are valid. */
  async rejection({ bytes, batches }: RecordBatches, of: ValidatingTopic): Promise<ProduceRejection | undefined> {
    const validator = this.#validator;
    if (validator === undefined) {
      const advice = 'set confluent.schema.registry.url on all brokers, or turn the validation off';
      return produceError(
        'POLICY_VIOLATION',
        `topic ${of.topic} validates records, but its leader has no registry: ${advice}`,
      );
    }
    try {
      for (const { header, position } of batches) {
        const records = bytes.subarray(position + BATCH_HEADER_BYTES, position + header.sizeBytes);
        const codec = codecOf(compressionCodec(header));
        const check = (plain: Uint8Array): Promise<ProduceRejection | undefined> =>
          this.#batchRejection(validator, plain, header, of);
        const rejection = await (codec === undefined ? check(records) : this.#lanes.open({ codec, records }, check));
        if (rejection !== undefined) return rejection;
      }
      return undefined;
    } catch (error) {
      return malformedBatchError(error);
    }
  }

  *samples(): Iterable<MetricSample> {
    const { lookups = 0, failedLookups = 0, timeouts = 0, schemas = 0 } = this.#validator?.counts ?? {};
    const prefix = 'moldau_broker_schema';
    yield counter(`${prefix}_valid_records_total`, 'Records in batches that passed the validation', this.#validRecords);
    yield counter(`${prefix}_invalid_records_total`, 'Records that the validation rejected', this.#invalidRecords);
    yield counter(
      `${prefix}_undecided_batches_total`,
      'Batches that must be sent again, because they could not be validated',
      this.#undecidedBatches,
    );
    yield counter(`${prefix}_timeouts_total`, 'Validations that exceeded schema.validation.timeout.ms', timeouts);
    yield counter(`${prefix}_lookups_total`, 'Schema ids that were looked up in the registry', lookups);
    yield counter(`${prefix}_failed_lookups_total`, 'Lookups without a usable response of the registry', failedLookups);
    yield gauge(`${prefix}s_cached`, 'Schemas that the broker can use without the registry', schemas);
  }

  /** @throws MalformedBytesError */
  async #batchRejection(
    validator: RecordValidator,
    bytes: Uint8Array,
    header: BatchHeader,
    of: ValidatingTopic,
  ): Promise<ProduceRejection | undefined> {
    const deadlineMs = this.#ports.clock.nowMs() + BATCH_MS_MAX;
    const errors: RecordError[] = [];
    let undecided: string | undefined;
    for (const fields of slices(bytes, header, of.rules)) {
      if (fields.length === 0) {
        await yieldToIo(this.#ports.timers);
        continue;
      }
      const verdict = await validator.validate({
        ...of,
        bytes,
        fields,
        errorsMax: ERRORS_MAX - errors.length,
        deadlineMs,
      });
      errors.push(...verdict.errors);
      undecided = verdict.undecided;
      if (undecided !== undefined || errors.length >= ERRORS_MAX) break;
    }
    const [first] = errors;
    if (first !== undefined) {
      this.#invalidRecords += errors.length;
      const count = `${undecided !== undefined || errors.length >= ERRORS_MAX ? 'at least ' : ''}${errors.length}`;
      const message = `${count} of ${header.recordCount} records are rejected; record ${first.index}: ${first.message}`;
      return { ...produceError('INVALID_RECORD', message), recordErrors: errors };
    }
    if (undecided === undefined) {
      this.#validRecords += header.recordCount;
      return undefined;
    }
    this.#undecidedBatches++;
    return tryAgain(`the records cannot be validated now: ${undecided}`);
  }
}

/** Yields the `fields` of `RecordFields`, for a limited number of records at a time. @throws MalformedBytesError */
function* slices(records: Uint8Array, header: BatchHeader, rules: SchemaRules): Generator<Int32Array, void> {
  const fields: number[] = [];
  const steps = walkRecords(
    records,
    header,
    ({ index, key, valueStart, valueBytes }) => {
      if (rules.key !== undefined && key !== undefined) fields.push(index, 1, key[0], key[1]);
      if (rules.value !== undefined && valueBytes >= 0) fields.push(index, 0, valueStart, valueStart + valueBytes);
      return true;
    },
    SLICE_RECORDS_MAX,
  );
  while (steps.next().done !== true) yield Int32Array.from(fields.splice(0));
  if (fields.length > 0) yield Int32Array.from(fields);
}
