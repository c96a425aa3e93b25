import { present, type Timer } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { EncodedRecord, FinalFields } from '../records/record.ts';
import type { RecordSettlement } from './producer-batch.ts';

/** A record that has its space in the buffer and is in no batch yet. */
export interface Unplaced {
  readonly record: EncodedRecord;
  readonly settlement: RecordSettlement;
}

interface Entry extends Unplaced {
  readonly deadlineMs: number;
  /** Undefined while the record is pending. */
  outcome: FinalFields | undefined;
  next: Entry | undefined;
  /** Only the entries that a flush waits for have one. */
  left: PromiseWithResolvers<void> | undefined;
}

interface PendingQueue {
  first: Entry | undefined;
  last: Entry;
  timer: Timer | undefined;
}

/** Callbacks that get the records when they leave their queue. */
interface RecordTargets {
  readonly onReady: (topic: string, unplaced: Unplaced) => void;
  readonly onFailed: (topic: string, unplaced: Unplaced, error: MoldauError) => void;
}

/**
 * Records that wait for an asynchronous validator or for the registry, and the later records of their topics. Each topic
 * has a queue, which records leave in the order of `send`, whichever validation ends first.
 */
export class PendingRecords {
  readonly #ports: Pick<ClientPorts, 'clock' | 'timers' | 'logger'>;
  readonly #timeoutMs: number;
  readonly #targets: RecordTargets;
  readonly #queues = new Map<string, PendingQueue>();

  constructor(ports: Pick<ClientPorts, 'clock' | 'timers' | 'logger'>, timeoutMs: number, exits: RecordTargets) {
    this.#ports = ports;
    this.#timeoutMs = timeoutMs;
    this.#targets = exits;
  }

  get isEmpty(): boolean {
    return this.#queues.size === 0;
  }

  /** Whether a record of the topic must wait behind others. */
  holds(topic: string): boolean {
    return this.#queues.size > 0 && this.#queues.has(topic);
  }

  /** Takes a record that is pending, or one of a topic that it {@link holds}. */
  add(topic: string, { record, settlement }: Unplaced): void {
    const { pending, data } = record;
    const deadlineMs = this.#ports.clock.nowMs() + this.#timeoutMs;
    const outcome = pending === undefined ? data : undefined;
    const entry: Entry = { record, settlement, deadlineMs, outcome, next: undefined, left: undefined };
    const queue = this.#queues.get(topic) ?? { first: undefined, last: entry, timer: undefined };
    if (queue.first === undefined) queue.first = entry;
    else queue.last.next = entry;
    queue.last = entry;
    this.#queues.set(topic, queue);
    this.#watch(topic, queue);
    pending
      ?.then((fields) => {
        entry.outcome ??= fields;
        this.#advance(topic);
      })
      .catch((err: unknown) => this.#ports.logger.error('producer.pending_record_failed', { topic, err }));
  }

  /** Resolves when the records that wait now have left their queues. */
  async flushed(): Promise<void> {
    const lasts = [...this.#queues.values()].filter(({ first }) => first !== undefined).map(({ last }) => last);
    for (const last of lasts) last.left ??= Promise.withResolvers();
    await Promise.all(lasts.map(({ left }) => present(left, 'the promise of a flush').promise));
  }

  /** Fails all records. */
  drop(error: MoldauError): void {
    for (const [topic, queue] of [...this.#queues]) {
      for (let entry = queue.first; entry !== undefined; entry = entry.next) entry.outcome = error;
      this.#advance(topic);
    }
  }

  /** The queue stays while its records leave: an exit can make room for new records, which must come after them. */
  #advance(topic: string): void {
    const queue = this.#queues.get(topic);
    if (queue === undefined) return;
    while (queue.first?.outcome !== undefined) {
      const { record, settlement, outcome, left, next } = queue.first;
      queue.first = next;
      if (outcome instanceof MoldauError) this.#targets.onFailed(topic, { record, settlement }, outcome);
      else {
        const data = { ...record.data, key: outcome.key, value: outcome.value };
        this.#targets.onReady(topic, { record: { ...record, data, pending: undefined }, settlement });
      }
      left?.resolve();
    }
    if (queue.first !== undefined || this.#queues.get(topic) !== queue) return;
    queue.timer?.cancel();
    this.#queues.delete(topic);
  }

  /** One timer is enough: the first record of a queue expires first. */
  #watch(topic: string, queue: PendingQueue): void {
    if (queue.timer !== undefined || queue.first === undefined) return;
    const { clock, timers } = this.#ports;
    queue.timer = timers.after(Math.max(queue.first.deadlineMs - clock.nowMs(), 0), () => {
      queue.timer = undefined;
      const message = `the schema, the registry or the cluster did not answer for the record within ${this.#timeoutMs} ms`;
      for (let entry = queue.first; entry !== undefined && entry.deadlineMs <= clock.nowMs(); entry = entry.next)
        entry.outcome ??= new MoldauError('TIMED_OUT', message, { topic });
      this.#advance(topic);
      this.#watch(topic, queue);
    });
  }
}
