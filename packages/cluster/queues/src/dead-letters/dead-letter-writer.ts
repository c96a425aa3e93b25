import { type ErrorCode, type Offset, sleep } from '@moldau/base';
import type { SharePartitionKey } from '@moldau/coordinators';
import type { ShareGroupConfig } from '@moldau/metadata';
import type { Partition, TurnTask } from '../broker-view.ts';
import type { SharePartition } from '../state/share-partition.ts';
import { type DeadLetterContext, DeadLetterProducer } from './dead-letter-producer.ts';

/** Pause after a write of the state that was not confirmed. */
const RETRY_MS = 2000;

/** The share partition whose records are given up. In its turn it stores the changes of its state. */
interface Owner extends TurnTask {
  readonly key: SharePartitionKey;
  readonly partition: Partition;
  readonly config: ShareGroupConfig;
  readonly hasEnded: boolean;
}

/** Writes the state even if it has not changed. Resolves when that is confirmed, or with the error. */
type ConfirmState = (state: SharePartition) => Promise<ErrorCode | undefined>;

/**
 * Copies the records that a share partition has given up to the dead-letter topic. Each batch follows a write of the state.
 * So a record with a letter is never delivered again, a failover duplicates one batch at most, and a deposed leader stops.
 */
export class DeadLetterWriter {
  readonly #context: DeadLetterContext;
  readonly #owner: Owner;
  readonly #confirmState: ConfirmState;
  readonly #producer: DeadLetterProducer;
  #isWriting = false;

  constructor(context: DeadLetterContext, owner: Owner, confirmState: ConfirmState) {
    this.#context = context;
    this.#owner = owner;
    this.#confirmState = confirmState;
    this.#producer = new DeadLetterProducer(context, owner.key.groupId, owner.partition);
  }

  get isWriting(): boolean {
    return this.#isWriting;
  }

  /** Unix time since which letters wait after a failure; undefined if none does. */
  get failsSinceMs(): number | undefined {
    return this.#producer.failsSinceMs;
  }

  /** Keeps the error with which a member has given up these records, for their letters. */
  keepError(records: { readonly first: Offset; readonly end: Offset }, error: string): void {
    this.#producer.keepError(records, error);
  }

  /** Begins to write the letters that wait, unless that is under way. */
  write(state: SharePartition): void {
    if (!this.#isWriting) this.#writeAll(state).catch(this.#context.broker.stopProcess);
  }

  async #writeAll(state: SharePartition): Promise<void> {
    const { timers, turn } = this.#context.broker;
    this.#isWriting = true;
    while (!this.#owner.hasEnded) {
      const dead = this.#producer.next(state);
      if (dead.length === 0) break;
      if ((await this.#confirmState(state)) !== undefined || this.#owner.hasEnded) {
        await sleep(timers, RETRY_MS);
        continue;
      }
      state.archived(await this.#producer.copy(dead, this.#owner.config));
      turn.send(this.#owner);
    }
    this.#isWriting = false;
  }
}
