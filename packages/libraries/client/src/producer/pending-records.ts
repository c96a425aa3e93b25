import { present, type Timer } from '@moldau/base';
import { MoldauError } from '../errors.ts';
import type { ClientPorts } from '../ports.ts';
import type { EncodedRecord, FinalFields } from '../record.ts';
import { type Deferred, deferred } from '../waiting.ts';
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
  left: Deferred<void> | undefined;
}

interface Line {
  first: Entry | undefined;
  last: Entry;
  timer: Timer | undefined;
}

/** Where records go when they leave their line. */
interface Exits {
  readonly onReady: (topic: string, unplaced: Unplaced) => void;
  readonly onFailed: (topic: string, unplaced: Unplaced, error: MoldauError) => void;
}

/**
 * Records that wait for an asynchronous validator or for the registry, and the later records of their topics. Each topic
 * has a line, which records leave in the order of `send`, whichever validation ends first.
 */
export class PendingRecords {
  readonly #ports: Pick<ClientPorts, 'clock' | 'timers' | 'logger'>;
  readonly #timeoutMs: number;
  readonly #exits: Exits;
  readonly #lines = new Map<string, Line>();

  constructor(ports: Pick<ClientPorts, 'clock' | 'timers' | 'logger'>, timeoutMs: number, exits: Exits) {
    this.#ports = ports;
    this.#timeoutMs = timeoutMs;
    this.#exits = exits;
  }

  get isEmpty(): boolean {
    return this.#lines.size === 0;
  }

  /** Whether a record of the topic must wait behind others. */
  holds(topic: string): boolean {
    return this.#lines.size > 0 && this.#lines.has(topic);
  }

  /** Takes a record that is pending, or one of a topic that it {@link holds}. */
  add(topic: string, { record, settlement }: Unplaced): void {
    const { pending, data } = record;
    const deadlineMs = this.#ports.clock.nowMs() + this.#timeoutMs;
    const outcome = pending === undefined ? data : undefined;
    const entry: Entry = { record, settlement, deadlineMs, outcome, next: undefined, left: undefined };
    const line = this.#lines.get(topic) ?? { first: undefined, last: entry, timer: undefined };
    if (line.first === undefined) line.first = entry;
    else line.last.next = entry;
    line.last = entry;
    this.#lines.set(topic, line);
    this.#watch(topic, line);
    pending
      ?.then((fields) => {
        entry.outcome ??= fields;
        this.#advance(topic);
      })
      .catch((err: unknown) => this.#ports.logger.error('producer.pending_record_failed', { topic, err }));
  }

  /** Resolves when the records that wait now have left their lines. */
  async flushed(): Promise<void> {
    const lasts = [...this.#lines.values()].filter(({ first }) => first !== undefined).map(({ last }) => last);
    for (const last of lasts) last.left ??= deferred();
    await Promise.all(lasts.map(({ left }) => present(left, 'the promise of a flush').promise));
  }

  /** Fails all records. */
  drop(error: MoldauError): void {
    for (const [topic, line] of [...this.#lines]) {
      for (let entry = line.first; entry !== undefined; entry = entry.next) entry.outcome = error;
      this.#advance(topic);
    }
  }

  /** The line stays while its records leave: an exit can make room for new records, which must come after them. */
  #advance(topic: string): void {
    const line = this.#lines.get(topic);
    if (line === undefined) return;
    while (line.first?.outcome !== undefined) {
      const { record, settlement, outcome, left, next } = line.first;
      line.first = next;
      if (outcome instanceof MoldauError) this.#exits.onFailed(topic, { record, settlement }, outcome);
      else {
        const data = { ...record.data, key: outcome.key, value: outcome.value };
        this.#exits.onReady(topic, { record: { ...record, data, pending: undefined }, settlement });
      }
      left?.resolve();
    }
    if (line.first !== undefined || this.#lines.get(topic) !== line) return;
    line.timer?.cancel();
    this.#lines.delete(topic);
  }

  /** One timer is enough: the first record of a line expires first. */
  #watch(topic: string, line: Line): void {
    if (line.timer !== undefined || line.first === undefined) return;
    const { clock, timers } = this.#ports;
    line.timer = timers.after(Math.max(line.first.deadlineMs - clock.nowMs(), 0), () => {
      line.timer = undefined;
      const message = `the schema or the registry did not answer for the record within ${this.#timeoutMs} ms`;
      for (let entry = line.first; entry !== undefined && entry.deadlineMs <= clock.nowMs(); entry = entry.next)
        entry.outcome ??= new MoldauError('TIMED_OUT', message, { topic });
      this.#advance(topic);
      this.#watch(topic, line);
    });
  }
}
