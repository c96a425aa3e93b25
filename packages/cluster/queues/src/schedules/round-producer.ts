import {
  errorCodeFromNumber,
  type LeaderEpoch,
  NO_ERROR,
  type Offset,
  type PartitionId,
  present,
  RequestError,
  RpcError,
  type TopicId,
  type UnaryMethod,
} from '@moldau/base';
import { topicConfig } from '@moldau/metadata';
import { BrokerProducerService, type ProducerIdentity } from '@moldau/proto';
import { BatchBuilder, type RecordData } from '@moldau/records';
import { ROUND_TIMEOUT_MS, ROUND_WRITE_TIMEOUT_MS } from '@moldau/schedules';
import type { BrokerView } from '../broker-view.ts';
import { produceBatch } from '../produce-batch.ts';

/** A partition to which a round writes. With `leaderEpoch`, a later leader refuses the records. */
export interface Target {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly leaderEpoch?: LeaderEpoch;
}

/**
 * The transactional producer of a scheduler. It repeats no request. After any failure it takes the transactional id anew,
 * which ends what was left open.
 */
export class RoundProducer {
  readonly #broker: BrokerView;
  readonly #transactionalId: string;
  readonly #checkActive: () => void;
  /** The next sequence of each partition in the open transaction. Each transaction has a new epoch, and begins at 0. */
  readonly #sequences = new Map<string, number>();
  #identity: ProducerIdentity | undefined;

  /** @param checkActive throws a RequestError when no further request may be sent */
  constructor(broker: BrokerView, transactionalId: string, checkActive: () => void) {
    this.#broker = broker;
    this.#transactionalId = transactionalId;
    this.#checkActive = checkActive;
  }

  /** Commits what `work` sends, or aborts it if that throws. @throws RequestError; the commit may have succeeded */
  async transaction<T>(work: () => Promise<T>): Promise<T> {
    const transactionalId = this.#transactionalId;
    const init = { transactionalId, transactionTimeoutMs: ROUND_TIMEOUT_MS, current: undefined };
    this.#identity ??= await this.#call(BrokerProducerService.initProducerId, init);
    const open = { transactionalId, ...this.#identity };
    this.#sequences.clear();
    const [outcome] = await Promise.allSettled([work()]);
    this.#identity = undefined;
    const ending = this.#call(BrokerProducerService.endTransaction, {
      ...open,
      committed: outcome.status === 'fulfilled',
    });
    if (outcome.status === 'fulfilled') {
      this.#identity = await ending;
      return outcome.value;
    }
    await ending.catch((err: unknown) => {
      if (!(err instanceof RequestError)) throw err;
      this.#broker.logger.debug('a round of schedules is left to its timeout', { transactionalId, err });
    });
    throw outcome.reason;
  }

  /** Writes records in the open transaction. Returns the base offset of their last batch. @throws RequestError */
  async send({ topic, ...target }: Target, records: readonly RecordData[], wallMs: number): Promise<Offset> {
    const broker = this.#broker;
    const identity = present(this.#identity, 'the producer of an open transaction');
    const { maxMessageBytes } = topicConfig(broker.image(), topic);
    const name = `${target.topicId} ${target.partition}`;
    let offset = -1;
    for (let sent = 0; sent < records.length; ) {
      const baseSequence = this.#sequences.get(name) ?? 0;
      const builder = new BatchBuilder({ producer: { ...identity, baseSequence }, transactional: true });
      for (const record of records.slice(sent)) {
        if (builder.recordCount > 0 && builder.sizeBytesWith(record, wallMs) > maxMessageBytes) break;
        builder.append(record, wallMs);
      }
      sent += builder.recordCount;
      this.#sequences.set(name, baseSequence + builder.recordCount);
      this.#checkActive();
      const write = { ...target, transactionalId: this.#transactionalId, timeoutMs: ROUND_WRITE_TIMEOUT_MS };
      offset = await produceBatch(broker, { ...write, records: builder.finish(broker.checksum) });
    }
    return offset;
  }

  /** Calls the coordinator, and returns the identity for the next transaction. @throws RequestError */
  async #call<Request, Response extends ProducerIdentity & { readonly errorCode: number }>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<ProducerIdentity> {
    this.#checkActive();
    const { brokerId } = await this.#broker.transactionCoordinator(this.#transactionalId);
    this.#checkActive();
    const who = `broker ${brokerId}, which coordinates its transactions,`;
    const channel = this.#broker.channels.to(brokerId);
    if (channel === undefined) throw new RequestError('COORDINATOR_NOT_AVAILABLE', `${who} is not registered`);
    try {
      const { errorCode, producerId, producerEpoch } = await channel.call(method, request, {
        timeoutMs: ROUND_TIMEOUT_MS,
      });
      if (errorCode === NO_ERROR) return { producerId, producerEpoch };
      const code = errorCodeFromNumber(errorCode);
      throw new RequestError(code, `${who} answered ${code}`);
    } catch (cause) {
      if (!(cause instanceof RpcError)) throw cause;
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', `${who} did not answer (${cause.message})`, { cause });
    }
  }
}
