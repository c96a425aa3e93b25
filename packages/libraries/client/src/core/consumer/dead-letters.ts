import { type AbortSignalLike, present } from '@moldau/base';
import { factsOfFailure, type RecordData, withDeadLetterFacts } from '@moldau/records';
import { errorText, MoldauError } from '../base/errors.ts';
import { abortable } from '../base/waiting.ts';
import type { LibraryPorts } from '../ports/ports.ts';
import type { Producer } from '../producer/producer.ts';
import { CopiedRecord, type Message } from '../records/record.ts';

/** Throws if the dead-letter topic has no room for so many letters. */
interface LetterBudget {
  admit(count: number): Promise<void>;
}

/** The parts of a client that dead letters need. */
export interface LetterClient {
  readonly ports: LibraryPorts;
  openLetterTopic(name: string): Promise<LetterBudget>;
  producer(): Producer;
}

/** A record that is given up. */
export interface FailedRecord {
  readonly message: Message<unknown, unknown>;
  /** The record as it was read. */
  readonly bytes: RecordData;
  readonly attempts: number;
  readonly error: unknown;
}

/** Writes the dead letters of one `consumer.run`, in the format that brokers use for share groups. */
export class DeadLetters {
  readonly #client: LetterClient;
  readonly #topic: string;
  readonly #group: string | undefined;
  #producer: Producer | undefined;
  #budget: LetterBudget | undefined;

  constructor(client: LetterClient, of: { readonly topic: string; readonly group: string | undefined }) {
    this.#client = client;
    this.#topic = of.topic;
    this.#group = of.group;
  }

  /** Creates the topic, so that a missing right shows at the start and not at the first failure. @throws MoldauError */
  async prepare(signal: AbortSignalLike): Promise<void> {
    this.#budget = await abortable(this.#client.openLetterTopic(this.#topic), signal);
  }

  /** Resolves when the letter is acknowledged. @throws MoldauError */
  async send(
    { message, bytes, attempts, error }: FailedRecord,
    transaction?: { send(topic: string, record: CopiedRecord): Promise<unknown> },
  ): Promise<void> {
    const { topic, partition, offset } = message;
    const facts = factsOfFailure(message, {
      group: this.#group,
      'delivery.count': `${attempts}`,
      message: errorText(error),
    });
    const headers = withDeadLetterFacts(bytes.headers, facts);
    const letter = new CopiedRecord({ key: bytes.key, value: bytes.value, headers });
    try {
      await present(this.#budget, 'a prepared topic').admit(1);
      await (transaction ?? this.#ownProducer()).send(this.#topic, letter);
    } catch (failure) {
      if (!(failure instanceof MoldauError)) throw failure;
      const text = `the record at offset ${offset} of ${topic}/${partition} has failed, and its dead letter could not be written to ${this.#topic}: ${failure.message}`;
      throw new MoldauError(failure.code, text, { topic, partition, retriable: failure.retriable, cause: error });
    }
    const fields = { topic, partition, offset: Number(offset), attempts, deadLetterTopic: this.#topic, err: error };
    this.#client.ports.logger.error('consumer.gave_up', fields);
  }

  /** A letter that is still under way belongs to a record that was not committed. */
  async close(): Promise<void> {
    await this.#producer?.close({ drain: false });
  }

  #ownProducer(): Producer {
    this.#producer ??= this.#client.producer();
    return this.#producer;
  }
}
