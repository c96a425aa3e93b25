import { type ClientErrorCode, type Consumer, type Message, MoldauError, type Producer } from '@moldau/client';
import { sleep } from '../client-machine.ts';
import { RESULT_TOPIC } from './loop-topics.ts';
import { codeOf, noteReturned, openConsumer, openProducer, type Program, RETRY_MS, resultOf } from './program.ts';

/** Share of failed transactions after which the loop goes on, where it may. */
const GO_ON_SHARE = 0.4;
/** Share of the other unknown outcomes that the program settles itself. It repeats the remaining ones blindly. */
const COMPLETE_SHARE = 0.5;

/** Reads with `for await`, and commits the result of each record in one transaction with the offsets of the consumer. */
export class TransactionLoop {
  readonly #program: Program;
  #producer: Producer<Uint8Array, string>;
  /** The consumer whose offsets were committed last. */
  #committing: Consumer<string, string> | undefined;

  constructor(program: Program) {
    this.#program = program;
    this.#producer = openProducer(program);
  }

  async run(): Promise<void> {
    const program = this.#program;
    while (!program.signal.aborted) {
      const consumer = openConsumer(program);
      const close = (): void => void consumer.close().catch((error: unknown) => program.world.fail(error));
      program.signal.addEventListener('abort', close);
      try {
        await this.#read(consumer);
      } catch (error) {
        codeOf(program, error);
        await sleep(program.ports, RETRY_MS);
      }
      program.signal.removeEventListener('abort', close);
      await consumer.close();
    }
    await this.#producer.close();
  }

  async #read(consumer: Consumer<string, string>): Promise<void> {
    for await (const message of consumer) {
      // A new consumer starts at the committed offsets.
      if ((await this.#handle(consumer, message)) === 'unknown') return;
    }
    noteReturned(this.#program);
  }

  /** Repeats the transaction until it is committed, or the record is another member's, or nobody can tell. */
  async #handle(consumer: Consumer<string, string>, message: Message<string, string>): Promise<'done' | 'unknown'> {
    const { handlerFaults, ports, random, signal } = this.#program;
    while (!signal.aborted) {
      let hasBegun = false;
      try {
        const isAsInGuide = random.chance(0.5);
        if (isAsInGuide) await handlerFaults.inHandler();
        hasBegun = true;
        await this.#producer.transaction(async (transaction) => {
          const sent = transaction.send(RESULT_TOPIC, resultOf(this.#program, message));
          // The other form works within the transaction, after its first record is in the log.
          if (!isAsInGuide) await sent.then(() => handlerFaults.inHandler());
          await Promise.all([sent, transaction.commitOffsets(consumer)]);
        });
        this.#committing = consumer;
        return 'done';
      } catch (error) {
        // The signal has closed the consumer.
        if (signal.aborted && error instanceof MoldauError && error.code === 'CLOSED') break;
        const code = await this.#recover(error);
        if (code === 'ILLEGAL_GENERATION' || code === 'UNKNOWN_MEMBER_ID') return 'done';
        if (code === 'FENCED_INSTANCE_ID') break;
        // The consumer goes back by itself. Before its first commit, it does so only when it has a further record.
        if (hasBegun && this.#committing === consumer && random.chance(GO_ON_SHARE)) return 'done';
        if (code === 'OUTCOME_UNKNOWN' && random.chance(COMPLETE_SHARE)) return await this.#completeCommit();
      }
      await sleep(ports, RETRY_MS);
    }
    return 'unknown';
  }

  /** The next transaction of a producer first completes its commit. */
  async #completeCommit(): Promise<'done' | 'unknown'> {
    for (;;) {
      try {
        await this.#producer.transaction(() => undefined);
        return 'done';
      } catch (error) {
        if ((await this.#recover(error)) === 'PRODUCER_FENCED') return 'unknown';
      }
      await sleep(this.#program.ports, RETRY_MS);
    }
  }

  /** Replaces a fenced producer. Returns the code of the error. */
  async #recover(error: unknown): Promise<ClientErrorCode | undefined> {
    const code = codeOf(this.#program, error);
    if (code !== 'PRODUCER_FENCED') return code;
    await this.#producer.close();
    this.#producer = openProducer(this.#program);
    return code;
  }
}
