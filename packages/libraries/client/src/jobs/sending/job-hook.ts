import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { ProducerOptions } from '../../core/producer/producer-options.ts';
import type { ProducerWarnings } from '../../core/producer/producer-warnings.ts';
import type { RecordHook } from '../../core/producer/record-hook.ts';
import type { DelayOptions } from '../../core/records/delay-options.ts';
import { type EncodedRecord, type ProducerRecord, waitingFor } from '../../core/records/record.ts';
import type { DelaySupport } from './delay-support.ts';
import { checkDelayHeaders, delayHeader, isDelayHeader, withDelay } from './delays.ts';
import { hasCheckedId, unconfirmedIdReason } from './job-id-header.ts';

/** What the hooks of a client's producers share. */
export interface JobHookParts {
  readonly source: ClientParts;
  readonly warnings: ProducerWarnings;
  readonly delaySupport: DelaySupport;
}

type Options = Pick<ProducerOptions, 'acks' | 'onBadDelay'>;

/** Any record may be a job of a queue on its topic. So each producer has this hook, for delays and ids. */
export class JobHook implements RecordHook {
  readonly #parts: JobHookParts;
  readonly #options: Options;

  constructor(parts: JobHookParts, { acks = 'all', onBadDelay = 'fail' }: Options) {
    this.#parts = parts;
    this.#options = { acks, onBadDelay };
  }

  prepare(
    topic: string,
    encoded: EncodedRecord,
    given: ProducerRecord<unknown, unknown>,
    options: DelayOptions | undefined,
  ): EncodedRecord {
    // Programs spread their own objects into records, so these fields may be plain data.
    if ('delay' in given || 'at' in given) {
      const reason = 'delay or at within a record is ignored: to delay a job, call send(topic, record, { delay })';
      this.#parts.warnings.once('producer.delay_misplaced', { topic, reason });
    }
    const record = this.#delayed(topic, encoded, options);
    if (!hasCheckedId(record.data)) return record;
    if (record.hasOwnTimestamp) {
      const reason = "in a declared queue, a job with an id gets the broker's time instead";
      this.#parts.warnings.once('producer.timestamp_of_job', { topic, reason });
    }
    return { ...record, hasCheckedId: true };
  }

  partitionKeyOf({ partitionKey }: EncodedRecord): Uint8Array | undefined {
    return partitionKey;
  }

  onUnconfirmedIds(topic: string): void {
    const reason = unconfirmedIdReason({ isKafka: this.#parts.source.isKafka, acks: this.#options.acks });
    this.#parts.warnings.once('producer.job_id_unconfirmed', { topic, reason });
  }

  /** Returns the record with its delay, which the cluster must keep. @throws MoldauError BAD_RECORD, INVALID_ARGUMENT */
  #delayed(topic: string, encoded: EncodedRecord, options: DelayOptions | undefined): EncodedRecord {
    const { source, delaySupport } = this.#parts;
    const added =
      options && delayHeader(topic, options, encoded.hasOwnTimestamp ? source.ports.clock.wallMs() : undefined);
    if (added !== undefined) return waitingFor(withDelay(topic, encoded, added), delaySupport.refusal());
    const { headers } = encoded.data;
    if (this.#options.onBadDelay === 'send' || !headers.some(isDelayHeader)) return encoded;
    checkDelayHeaders(topic, headers);
    return waitingFor(encoded, delaySupport.refusal());
  }
}
