/**
 * The transactions of batches with `onRefused`. A transactional id can be neither used nor fenced while a partition that is
 * down lacks its marker. So these batches use other ids than the task's own, and leave one that is stuck for the next.
 *
 * The task's own id still decides who may commit. A batch writes its offsets, then commits a transaction of that id, and only
 * then commits itself. A new owner fences that id, and then reads the offsets up to the high watermark. So either the batch
 * is aborted, or the new owner waits for its outcome.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '@moldau/base';
import { MoldauError, type Producer, type ProducerRecord, type Transaction } from '@moldau/client';
import { abortBatches } from '../cluster/fencing.ts';
import { offsetKey } from '../storage/offset-store.ts';
import { logRecord } from '../storage/topic-log.ts';
import { workerTopics } from '../storage/topics.ts';
import type { Attempt } from './attempt.ts';
import { isOutage, type PartitionOutages } from './partition-outages.ts';

/** Time after which the task's own id may be stuck. It is below the time after which a wait gets its note. */
const FENCE_LATE_MS = 1000;

interface Parts {
  /** The producer with the task's own id. */
  readonly owner: Producer;
  readonly newProducer: (transactionalId: string) => Producer;
  readonly outages: PartitionOutages;
}

/** Resolves when the records of a batch are acknowledged. It is called again if the batch moves to another id. */
type SendRecords = (transaction: Transaction) => Promise<unknown>;

export class BatchTransactions {
  readonly #attempt: Attempt;
  readonly #parts: Parts;
  readonly #offsetsTopic: string;
  /** The batch ids that the cluster has not denied. The first is in use. */
  readonly #ids: string[];
  #producer: Producer | undefined;

  constructor(attempt: Attempt, parts: Parts) {
    this.#attempt = attempt;
    this.#parts = parts;
    this.#offsetsTopic = workerTopics(attempt.spec.groupId).offsets;
    this.#ids = [...attempt.spec.batchIds];
  }

  /** What the note of a long wait must add. */
  get advice(): string {
    const denied = this.#attempt.spec.batchIds.find((id) => !this.#ids.includes(id));
    if (denied === undefined) return '';
    return `. A partition that is down can hold up all records, because the worker may not use the transactional id ${denied}: grant it Write on the prefix ${this.#attempt.spec.groupId}/, and restart the task`;
  }

  /** Fences the previous owner of the task, and aborts its batches. Only then are its offsets final. @throws MoldauError */
  async takeOver(): Promise<void> {
    const fencing = this.#parts.owner.transaction(() => undefined);
    // If denied batch ids have left the task's own id stuck, this wait needs the advice.
    if (await Promise.race([fencing, sleep(FENCE_LATE_MS, true, { ref: false })])) await this.#abortBatches();
    await fencing;
    await this.#abortBatches();
  }

  async #abortBatches(): Promise<void> {
    const { client, link } = this.#attempt;
    for (const id of await abortBatches(client, this.#ids, link.logger)) {
      link.logger.warn('connect.batch_id_denied', { id });
      this.#ids.splice(this.#ids.indexOf(id), 1);
    }
  }

  /** Commits records with their offsets. @throws the error of `send`; MoldauError */
  async commit(send: SendRecords, offsets: readonly ProducerRecord[]): Promise<void> {
    while (this.#ids.length > 0) {
      if (await this.#tryFirstId(send, offsets)) return;
      this.#attempt.context.signal.throwIfAborted();
    }
    await this.#parts.owner.transaction(async (transaction) => {
      await send(transaction);
      await this.#sendOffsets(transaction, offsets);
    });
  }

  /** Returns false if the id is stuck or denied, or needs a new producer. The batch was then never asked to commit. */
  async #tryFirstId(send: SendRecords, offsets: readonly ProducerRecord[]): Promise<boolean> {
    const id = present(this.#ids[0], 'a batch id');
    const isNew = this.#producer === undefined;
    this.#producer ??= this.#parts.newProducer(id);
    const producer = this.#producer;
    const stuck = new AbortController();
    const stopWatching = this.#parts.outages.whenStuck(id, () => {
      stuck.abort();
      return this.#closeProducer();
    });
    let hasSent = false;
    const work = async (transaction: Transaction): Promise<void> => {
      await send(transaction);
      hasSent = true;
      await this.#proveOwner(() => this.#sendOffsets(transaction, offsets));
    };
    try {
      await producer.transaction(work, { signal: stuck.signal }).finally(stopWatching);
      return true;
    } catch (error) {
      // The outcome may be unknown. A restart of the task learns it from the offsets.
      if (hasSent && stuck.signal.aborted) {
        const message = `transactional id ${id} cannot confirm its commit while a partition is down`;
        throw new MoldauError('OUTCOME_UNKNOWN', message, { cause: error });
      }
      if (hasSent || !(error instanceof MoldauError)) throw error;
      if (error.code === 'PRODUCER_FENCED' && !isNew) {
        // The id has expired while the task was idle, or another worker has fenced it. A zombie must not take it back.
        await this.#proveOwner();
        await this.#closeProducer();
        this.#attempt.link.logger.info('connect.batch_id_renewed', { id });
        return false;
      }
      const isDenied = error.code === 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED';
      // After an outage the abort may be stuck. A new producer finds that out before it has records to abort.
      if (isDenied || isOutage(error)) await this.#closeProducer();
      if (isOutage(error) || !(isDenied || stuck.signal.aborted)) throw error;
      this.#attempt.link.logger.warn(isDenied ? 'connect.batch_id_denied' : 'connect.batch_id_stuck', { id });
      this.#ids.shift();
      if (!isDenied) this.#ids.push(id);
      return false;
    }
  }

  /** Proves that the task is not fenced when `work` has ended. @throws MoldauError */
  async #proveOwner(work?: () => Promise<unknown>): Promise<void> {
    // A transaction without records never reaches its coordinator. This one deletes an offset that does not exist.
    const noChange = logRecord(offsetKey(this.#attempt.spec.connector, { 'moldau.owner': true }), null);
    await this.#parts.owner.transaction((proof) => Promise.all([proof.send(this.#offsetsTopic, noChange), work?.()]));
  }

  #sendOffsets(transaction: Transaction, offsets: readonly ProducerRecord[]): Promise<unknown> {
    return Promise.all(offsets.map((offset) => transaction.send(this.#offsetsTopic, offset)));
  }

  async #closeProducer(): Promise<void> {
    const producer = this.#producer;
    this.#producer = undefined;
    await producer?.close({ drain: false });
  }
}
