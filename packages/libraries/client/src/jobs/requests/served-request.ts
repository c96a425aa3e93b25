import { utf8Encode } from '@moldau/base';
import { errorText, MoldauError } from '../../core/base/errors.ts';
import { within } from '../../core/base/waiting.ts';
import { type ClientPorts, jobTimeOf } from '../../core/ports/ports.ts';
import type { Producer } from '../../core/producer/producer.ts';
import type { ProducerRecord } from '../../core/records/record.ts';
import type { DeclaredTopic } from '../../core/typed/typed-topic.ts';
import type { ClusterClock } from './cluster-clock.ts';
import { errorReply, type ReplyError, type RequestTerms, resultReply } from './request-records.ts';

/** What a worker needs for requests. */
export interface ServingParts {
  readonly clusterClock: ClusterClock;
  /** Undefined for a worker whose declaration has no `result`. It lets requests expire, and sends no replies. */
  readonly replies: { readonly topic: DeclaredTopic; readonly producer: Producer } | undefined;
}

/** A request at the worker that has its job. A reply that cannot be sent is logged, and never makes the job run again. */
export class ServedRequest {
  readonly #ports: ClientPorts;
  readonly #parts: ServingParts;
  readonly #terms: RequestTerms;
  readonly #warn: (event: string, err: unknown) => void;

  /** The cluster's clock must be synchronized. */
  constructor(
    ports: ClientPorts,
    parts: ServingParts,
    terms: RequestTerms,
    warn: (event: string, err: unknown) => void,
  ) {
    this.#ports = ports;
    this.#parts = parts;
    this.#terms = terms;
    this.#warn = warn;
  }

  /** Time until the job expires; 0 or less when it has. */
  get leftMs(): number {
    return this.#terms.expiresMs - this.#parts.clusterClock.wallMs();
  }

  /** Sends the result of the handler, or else why that is impossible. */
  async reply(result: unknown): Promise<void> {
    const topic = this.#parts.replies?.topic;
    if (topic === undefined) return;
    let record: ProducerRecord;
    try {
      record = await resultReply(topic, result);
    } catch (error) {
      return await this.#refuse('BAD_RECORD', error);
    }
    try {
      await this.#send(record);
    } catch (error) {
      const code = error instanceof MoldauError ? error.code : undefined;
      if (code === 'MESSAGE_TOO_LARGE' || code === 'BAD_RECORD') await this.#refuse(code, error);
      else this.#warn('worker.reply_failed', error);
    }
  }

  /** Sends the error with which the job has failed for good. */
  fail(error: unknown): Promise<void> {
    return this.#sendError('JOB_FAILED', errorText(error));
  }

  #refuse(code: ReplyError, error: unknown): Promise<void> {
    this.#warn('worker.bad_result', error);
    return this.#sendError(code, `the job has run, but its result cannot be sent: ${errorText(error)}`);
  }

  #sendError(code: ReplyError, message: string): Promise<void> {
    return this.#send(errorReply(code, message)).catch((error: unknown) => this.#warn('worker.reply_failed', error));
  }

  /** Resolves when the reply is stored. It waits no longer than the caller does. @throws MoldauError */
  async #send(record: ProducerRecord): Promise<void> {
    const [{ replies }, { address }, timeoutMs] = [this.#parts, this.#terms, Math.max(this.leftMs, 0)];
    if (replies === undefined || address === undefined) return;
    const { topic, producer } = replies;
    const sent = producer.send(topic.name, { ...record, key: utf8Encode(address.key), partition: address.partition });
    const late = (): MoldauError => new MoldauError('TIMED_OUT', 'the reply was not stored before the request expired');
    await within(jobTimeOf(this.#ports).timers, sent, { timeoutMs, signal: undefined, late });
  }
}
