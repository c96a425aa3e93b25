/**
 * Any instance may write. All use one transactional id, so an instance that begins to write fences the previous writer.
 * It then reads the topic to its end, decides, and commits. If another instance has begun meanwhile, the commit fails,
 * and it begins again. So each committed change was decided on the state after all earlier ones.
 *
 * With an elected leader, the instances would have to reach and trust each other, and a paused leader could still write.
 * Records cannot simply compete in the log either: the loser has the winner's key, so compaction would keep the loser.
 * The price is that instances which write at the same time slow each other down.
 */
import { counter, type MetricSample, randomInteger, Semaphore, sleep } from '@moldau/base';
import {
  type Client,
  createInternalTopics,
  type InternalTopicSpec,
  MoldauError,
  type Producer,
  string,
} from '@moldau/client';
import type { Change, Plan } from '../core/registry-state.ts';
import { encodeChange, type StoredRecord } from './record-format.ts';
import type { TopicReader } from './topic-reader.ts';

const CALL_MS_MAX = 15_000;
/** What a whole attempt takes at least. One that fails early is shorter. */
const ATTEMPT_MS_MIN = 25;
const PAUSE_MS_MAX = 2_000;
/** How a producer learns that another one has begun. */
const RACE_CODES: readonly MoldauError['code'][] = [
  'PRODUCER_FENCED',
  'INVALID_TXN_STATE',
  'TRANSACTION_ABORTABLE',
  'CONCURRENT_TRANSACTIONS',
];

export interface Write<T> {
  /** Reads the state. It is called again if the state has changed since. */
  readonly decide: () => Plan<T> | Promise<Plan<T>>;
  /** Called before the first write, and not for a plan without changes. */
  readonly authorize: () => Promise<void>;
  /** No further attempt begins after it has aborted. */
  readonly signal: AbortSignal;
}

/** A plan, with the revision of the state at which its decision began. */
interface Decided<T> extends Plan<T> {
  readonly revision: number;
}

/** What the attempts of one write share. */
interface Progress<T> {
  plan: Decided<T>;
  /** The offset after the records that were sent last. */
  end: bigint;
  /** Whether the reader has seen them. */
  isCommitted: boolean;
}

export class TopicWriter {
  readonly #client: Client;
  readonly #reader: TopicReader;
  readonly #spec: InternalTopicSpec;
  readonly #queue = new Semaphore(1);
  /** The producer of this instance's last write, and the end of the topic after it. */
  #lead: { readonly producer: Producer<string, string>; readonly end: bigint } | undefined;
  readonly #counts = { committed: 0, fenced: 0, failed: 0 };

  constructor(client: Client, reader: TopicReader, spec: InternalTopicSpec) {
    this.#client = client;
    this.#reader = reader;
    this.#spec = spec;
  }

  /** Resolves when the changes are committed and in the state. The caller has caught up. @throws Rejection, MoldauError */
  async write<T>(write: Write<T>): Promise<T> {
    const plan = await this.#decide(write);
    if (plan.changes.length === 0) return plan.result;
    await write.authorize();
    return await this.#queue.run(() => this.#attempts(write, plan));
  }

  *samples(): Iterable<MetricSample> {
    for (const [outcome, count] of Object.entries(this.#counts))
      yield counter('moldau_registry_writes_total', 'Attempts to write by outcome.', count, { outcome });
  }

  async #attempts<T>(write: Write<T>, first: Decided<T>): Promise<T> {
    const progress: Progress<T> = { plan: first, end: 0n, isCommitted: false };
    const { clock, random, timers } = this.#client.ports;
    await this.#ensureTopic();
    for (let attempt = 1; ; attempt++) {
      write.signal.throwIfAborted();
      const startMs = clock.nowMs();
      if (await this.#attempt(write, progress)) break;
      // The other instance needs time for its write. With pauses that double, a busy one would starve the others.
      const attemptMs = Math.max(clock.nowMs() - startMs, ATTEMPT_MS_MIN);
      await sleep(timers, randomInteger(random, 0, Math.ceil(Math.min(attemptMs * (3 + attempt), PAUSE_MS_MAX))));
    }
    if (progress.plan.changes.length > 0) this.#counts.committed++;
    // A commit is answered before its marker is written, and until then no instance would read these records.
    await this.#reader.readUpTo(progress.end);
    return progress.plan.result;
  }

  /** Returns false if another instance was in the way. */
  async #attempt<T>(write: Write<T>, progress: Progress<T>): Promise<boolean> {
    const { producer, end: ownEnd } = this.#lead ?? { producer: this.#newProducer(), end: undefined };
    this.#lead = undefined;
    try {
      const end = await producer.transaction(async (transaction) => {
        const found = await this.#reader.endOffset('read-uncommitted');
        // The later writer may have died within its transaction. Only a new producer ends that one.
        if (ownEnd !== undefined && found > ownEnd)
          throw new MoldauError('PRODUCER_FENCED', 'another instance has written');
        await this.#reader.readUpTo(found);
        // An earlier attempt may have lost only the response to its commit. A second delete of `latest` would do harm.
        if (progress.isCommitted) return found;
        if (progress.plan.revision !== this.#reader.state.revision) progress.plan = await this.#decide(write);
        const records = progress.plan.changes.flatMap((change) => this.#recordsOf(change));
        const last = (await Promise.all(records.map((record) => transaction.send(this.#spec.name, record)))).at(-1);
        if (last === undefined) return found;
        progress.end = last.offset + 1n;
        this.#reader.onRecord = (offset) => {
          progress.isCommitted ||= offset === last.offset;
        };
        // The marker takes one offset.
        return progress.end + 1n;
      });
      this.#lead = { producer, end };
      return true;
    } catch (error) {
      await producer.close({ drain: false });
      if (!(error instanceof MoldauError)) throw error;
      const isRace = RACE_CODES.includes(error.code);
      this.#counts[isRace ? 'fenced' : 'failed']++;
      if (isRace) return false;
      throw error;
    }
  }

  async #decide<T>({ decide }: Write<T>): Promise<Decided<T>> {
    const { revision, needsTakeoverRecord } = this.#reader.state;
    const { changes, result } = await decide();
    const first: Change[] = needsTakeoverRecord && changes.length > 0 ? [{ kind: 'takeover', value: true }] : [];
    return { changes: [...first, ...changes], result, revision };
  }

  /** A removal covers all spellings of the key. Otherwise the thing would return when compaction drops the tombstone. */
  #recordsOf(change: Change): StoredRecord[] {
    const record = encodeChange(change, this.#reader.cipher);
    const others = record.value === null ? [...this.#reader.otherKeys(record.key)] : [];
    return [...others.map((key) => ({ key, value: null })), record];
  }

  /** The reader must have the topic before a decision counts. A broker may learn of a new topic late. */
  async #ensureTopic(): Promise<void> {
    if (this.#reader.hasTopic) return;
    await createInternalTopics(this.#client, [this.#spec], { timeoutMs: CALL_MS_MAX });
    const { clock, timers } = this.#client.ports;
    const endMs = clock.nowMs() + CALL_MS_MAX;
    for (await this.#reader.catchUp(); !this.#reader.hasTopic; await this.#reader.catchUp()) {
      if (clock.nowMs() > endMs) throw new MoldauError('TIMED_OUT', `the topic ${this.#spec.name} has not appeared`);
      await sleep(timers, 50);
    }
  }

  #newProducer(): Producer<string, string> {
    return this.#client.producer({
      ...this.#reader.writeLimits,
      key: string(),
      value: string(),
      transactionalId: `moldau-registry-${this.#spec.name}`,
      deliveryTimeoutMs: CALL_MS_MAX,
      requestTimeoutMs: CALL_MS_MAX / 3,
    });
  }
}
