import {
  Backoff,
  type ErrorCode,
  type Offset,
  type PartitionId,
  type RecentlyUsed,
  RequestError,
  sleep,
  type TopicId,
} from '@moldau/base';
import {
  createsDeadLetterTopics,
  deadLetterTopicProblem,
  type ShareGroupConfig,
  type TopicImage,
  topicByName,
  topicConfig,
} from '@moldau/metadata';
import { ControllerService, CreateTopicsRequest, NewTopic } from '@moldau/proto';
import { type BatchProducer, cutError, sequenceAfter } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { produceBatch } from '../produce-batch.ts';
import type { DeadRecord, SharePartition } from '../state/share-partition.ts';
import { type DeadLetter, type LetterBatch, letterBatch, reduceLetters } from './dead-letter.ts';
import { withContent } from './dead-letter-content.ts';

// Writes the dead letters of one share partition, as an idempotent producer with one batch under way. A batch whose fate
// is unknown is sent again unchanged, so the dead-letter topic appends it once. The next leader of the share partition is
// another producer: it repeats a batch that was written but not yet stored in the state.

/** Maximum number of dead letters in one batch, and so of those that a failover can duplicate. */
const DEAD_LETTERS_MAX = 500;
/** Maximum number of rejected letters that later ones pass. */
const REJECTED_MAX = 10_000;
const WRITE_TIMEOUT_MS = 10_000;
const RETRY_MS = { msMin: 100, msMax: 5000 };
/** Time between two log lines about letters that wait. */
const REPORT_EVERY_MS = 60_000;
/** Maximum number of records of one acknowledgement whose letters get its error. Workers acknowledge one at a time. */
const ERRORS_PER_ACKNOWLEDGEMENT_MAX = 100;
/** Errors that the content of a letter causes. Other letters, or the same one without its content, may succeed. */
const CONTENT_ERRORS: ReadonlySet<ErrorCode> = new Set(['MESSAGE_TOO_LARGE', 'INVALID_RECORD']);

/** What the dead letters of all share partitions of a broker have in common. */
export interface DeadLetterContext {
  readonly broker: BrokerView;
  readonly counters: Record<'deadLetters' | 'deadLettersWithoutContent' | 'deadLettersFailed', number>;
  /** The errors that workers have reported for records that wait for their dead letters. */
  readonly letterErrors: RecentlyUsed<string, string>;
  readonly failedJobs: { lettersWritten(source: Partition, groupId: string): void };
}

/** Returns the key of a record in {@link DeadLetterContext.letterErrors}. */
export function letterErrorKey({ topicId, partition }: Partition, groupId: string, offset: Offset): string {
  return `${topicId} ${partition} ${offset} ${groupId}`;
}

/** The producer of one partition of a dead-letter topic. */
interface Sender {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  producer: BatchProducer;
  /** A batch that may have been appended. */
  unconfirmed: LetterBatch | undefined;
}

export class DeadLetterProducer {
  readonly #context: DeadLetterContext;
  readonly #groupId: string;
  readonly #source: Partition;
  readonly #backoff: Backoff;
  /** The records whose letters the topic rejects for their content, in the order of their next attempts. */
  readonly #rejected = new Map<Offset, DeadRecord>();
  #sender: Sender | undefined;
  #reportedMs = Number.NEGATIVE_INFINITY;
  #failsSinceMs: number | undefined;

  constructor(context: DeadLetterContext, groupId: string, source: Partition) {
    this.#context = context;
    this.#groupId = groupId;
    this.#source = source;
    this.#backoff = new Backoff(context.broker.random, RETRY_MS);
  }

  /** Unix time since which letters wait after a failure; undefined if none does. */
  get failsSinceMs(): number | undefined {
    return this.#failsSinceMs;
  }

  /** Keeps the error with which a member has given up the records `[first, end)`, for their letters. */
  keepError({ first, end }: { readonly first: Offset; readonly end: Offset }, error: string): void {
    const text = cutError(error);
    for (let offset = first; offset < Math.min(end, first + ERRORS_PER_ACKNOWLEDGEMENT_MAX); offset++) {
      this.#context.letterErrors.set(this.#errorKey(offset), text);
    }
  }

  #errorKey(offset: Offset): string {
    return letterErrorKey(this.#source, this.#groupId, offset);
  }

  /** Returns the records for the next attempt. A rejected one is tried alone, and only when no other waits. */
  next(state: SharePartition): DeadRecord[] {
    const rejected = this.#rejected;
    const others = state.deadLetters(DEAD_LETTERS_MAX + rejected.size).filter(({ offset }) => !rejected.has(offset));
    const [oldest] = rejected.values();
    const isItsTurn = others.length === 0 || rejected.size >= REJECTED_MAX;
    return oldest !== undefined && isItsTurn ? [oldest] : others.slice(0, DEAD_LETTERS_MAX);
  }

  /**
   * Makes one attempt to copy some of the records. Returns the offsets of those that need no letter any more. After a
   * failure it waits until the next attempt is due, and returns no offsets.
   */
  async copy(records: readonly DeadRecord[], config: ShareGroupConfig): Promise<readonly Offset[]> {
    const { broker, counters } = this.#context;
    const { topic, partition } = this.#source;
    const { deadLetterTopic } = config;
    const fields = { groupId: this.#groupId, topic, partition, deadLetterTopic, offset: records[0]?.offset };
    if (deadLetterTopic === '') {
      broker.logger.warn('records are given up without dead letters, because the group has no dead-letter topic', {
        ...fields,
        records: records.length,
      });
      this.#rejected.clear();
      this.#failsSinceMs = undefined;
      counters.deadLettersFailed += records.length;
      return records.map(({ offset }) => offset);
    }
    try {
      const letters = await this.#attempt(records, config);
      this.#backoff.reset();
      for (const { offset } of letters) this.#rejected.delete(offset);
      if (this.#rejected.size === 0) this.#failsSinceMs = undefined;
      counters.deadLetters += letters.length;
      this.#context.failedJobs.lettersWritten(this.#source, this.#groupId);
      for (const { offset } of letters) this.#context.letterErrors.delete(this.#errorKey(offset));
      const bare = letters.filter(({ content }) => typeof content === 'string');
      counters.deadLettersWithoutContent += bare.length;
      if (bare[0] !== undefined) {
        const first = { offset: bare[0].offset, reason: String(bare[0].content) };
        broker.logger.warn('dead letters lack their content', { ...fields, ...first, records: bare.length });
      }
      return letters.map(({ offset }) => offset);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      this.#failsSinceMs ??= broker.clock.wallMs();
      if (broker.clock.nowMs() - this.#reportedMs >= REPORT_EVERY_MS) {
        this.#reportedMs = broker.clock.nowMs();
        broker.logger.warn('dead letters cannot be written now, and wait', { ...fields, reason: error.message });
      }
      const [first] = records;
      // Such an error comes only when the batch is reduced to its first letter.
      if (first !== undefined && CONTENT_ERRORS.has(error.code)) {
        this.#rejected.delete(first.offset);
        this.#rejected.set(first.offset, first);
      }
      await sleep(broker.timers, this.#backoff.next());
      return [];
    }
  }

  /** Writes one batch, and returns its letters. @throws RequestError */
  async #attempt(records: readonly DeadRecord[], config: ShareGroupConfig): Promise<readonly DeadLetter[]> {
    const { broker } = this.#context;
    const topic = await this.#topic(config.deadLetterTopic);
    const sender = await this.#senderFor(topic);
    if (sender.unconfirmed !== undefined) return await this.#send(sender, sender.unconfirmed);
    let letters: readonly DeadLetter[] = records.map((record) => {
      return { ...record, content: undefined, error: this.#context.letterErrors.get(this.#errorKey(record.offset)) };
    });
    const keepsFailed = this.#source.config.queues.some((queue) => queue.name === this.#groupId && queue.keepsFailed);
    if (config.copiesDeadLetters || keepsFailed)
      letters = await withContent(broker, this.#source, this.#groupId, letters);
    const { deliveriesMax } = config;
    const { topic: name, partition } = this.#source;
    const { maxMessageBytes, isCompacted } = topicConfig(broker.image(), topic.name);
    const of = {
      origin: { groupId: this.#groupId, topic: name, partition, deliveriesMax },
      producer: sender.producer,
      wallMs: broker.clock.wallMs(),
      bytesMax: maxMessageBytes,
      needsKeys: isCompacted,
    };
    for (;;) {
      const batch = await letterBatch(broker, letters, of);
      try {
        // The size is checked here, because the batch may exceed the limit of a gRPC message, and that error would not say
        // why.
        if (batch.records.length > of.bytesMax) {
          const sizes = `${batch.records.length} bytes, but max.message.bytes is ${of.bytesMax}`;
          throw new RequestError('MESSAGE_TOO_LARGE', `the letter has ${sizes}`);
        }
        return await this.#send(sender, batch);
      } catch (error) {
        const isAboutContent = error instanceof RequestError && CONTENT_ERRORS.has(error.code);
        const fewer = isAboutContent ? reduceLetters(batch.letters, error.message) : undefined;
        // The record stays in its own topic for as long as its letter waits.
        if (fewer === undefined || (keepsFailed && fewer[0]?.content !== letters[0]?.content)) throw error;
        letters = fewer;
      }
    }
  }

  /** @throws RequestError */
  async #topic(name: string): Promise<TopicImage> {
    const { broker } = this.#context;
    const image = broker.image();
    const topic = topicByName(image, name);
    const problem = deadLetterTopicProblem(image, name, topic !== undefined);
    if (problem !== undefined) {
      throw new RequestError('INVALID_TOPIC_EXCEPTION', `topic ${name} cannot take dead letters: ${problem}`);
    }
    if (topic !== undefined) return topic;
    if (!createsDeadLetterTopics(image)) {
      throw new RequestError(
        'INVALID_TOPIC_EXCEPTION',
        `there is no topic ${name}, which errors.deadletterqueue.topic.name names`,
      );
    }
    const configs = new Map([['errors.deadletterqueue.group.enable', 'true']]);
    const topics = [NewTopic.create({ name, partitions: -1, replicationFactor: -1, configs })];
    const request = CreateTopicsRequest.create({ topics });
    const response = await broker.changeMetadata(ControllerService.createTopics, request);
    const created = topicByName(broker.image(), name);
    if (created !== undefined) return created;
    const why = response.topics[0]?.outcome?.message ?? '';
    throw new RequestError('LEADER_NOT_AVAILABLE', `topic ${name} is not created yet. ${why}`);
  }

  /** @throws RequestError */
  async #senderFor({ topicId, partitions }: TopicImage): Promise<Sender> {
    const partition = this.#source.partition % partitions.length;
    const sender = this.#sender;
    // An unconfirmed batch must go to the same partition again, even if the topic has more partitions by now.
    if (sender?.topicId === topicId && (sender.partition === partition || sender.unconfirmed !== undefined))
      return sender;
    const producer = { producerId: await this.#context.broker.newProducerId(), producerEpoch: 0, baseSequence: 0 };
    this.#sender = { topicId, partition, producer, unconfirmed: undefined };
    return this.#sender;
  }

  /** @throws RequestError */
  async #send(sender: Sender, batch: LetterBatch): Promise<readonly DeadLetter[]> {
    try {
      await this.#write(sender, batch.records);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (error.retriable) sender.unconfirmed = batch;
      // The sequence may be used up. Another batch with it could be taken for a duplicate, and be lost.
      else if (sender.unconfirmed !== undefined || !CONTENT_ERRORS.has(error.code)) this.#sender = undefined;
      throw error;
    }
    const baseSequence = sequenceAfter(sender.producer.baseSequence, batch.letters.length);
    sender.producer = { ...sender.producer, baseSequence };
    sender.unconfirmed = undefined;
    return batch.letters;
  }

  /** Resolves when the batch is replicated. @throws RequestError */
  async #write(sender: Sender, records: Uint8Array): Promise<void> {
    const { broker } = this.#context;
    const { topicId, partition } = sender;
    await produceBatch(broker, { topicId, partition, records, timeoutMs: WRITE_TIMEOUT_MS });
  }
}
