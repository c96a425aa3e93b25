import { type Consumer, type Message, MoldauError, string } from '@moldau/client';
import { sequenceOf } from './steady-load.ts';
import type { WorkloadContext } from './workload.ts';

/** Time between commits. It is short, so that little is read again after a member is lost. */
const COMMIT_INTERVAL_MS = 250;
/** The shortest timeout that brokers allow, so that other members take over soon. */
const SESSION_MS = 6_000;
const HEARTBEAT_MS = 1_000;
/** The partition has another owner by now, who reads the uncommitted records again. */
const NOT_MINE: ReadonlySet<string> = new Set(['ILLEGAL_GENERATION', 'UNKNOWN_MEMBER_ID']);

/** A sequence of consumers under one member name: when one ends, the next one continues. */
export class GroupMember {
  readonly #name: string;
  readonly #context: WorkloadContext;
  readonly #onRead: (partition: number, offset: bigint) => void;
  /** Next offset to read of each partition with uncommitted records. */
  readonly #positions = new Map<number, bigint>();
  readonly #running: Promise<void>;
  #consumer: Consumer<string, string> | undefined;
  #isClosed = false;

  constructor(name: string, context: WorkloadContext, onRead: (partition: number, offset: bigint) => void) {
    this.#name = name;
    this.#context = context;
    this.#onRead = onRead;
    this.#running = this.#run();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#consumer?.close();
    await this.#running;
  }

  async #run(): Promise<void> {
    const { history, load, signal } = this.#context;
    while (!this.#isClosed && !signal.aborted) {
      this.#positions.clear();
      const consumer = this.#join();
      this.#consumer = consumer;
      try {
        await this.#read(consumer);
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        const { code, message } = error;
        if (code !== 'ABORTED') {
          history.write({ kind: 'error', atMs: history.atMs, load, code, message: `${this.#name}: ${message}` });
        }
      } finally {
        await consumer.close();
      }
    }
  }

  #join(): Consumer<string, string> {
    const { client, topic, history, load, signal } = this.#context;
    return client.consumer({
      group: `${topic}-group`,
      topics: [topic],
      key: string(),
      value: string(),
      autoCommit: false,
      sessionTimeoutMs: SESSION_MS,
      heartbeatIntervalMs: HEARTBEAT_MS,
      signal,
      listener: {
        onAssigned: (partitions) => {
          for (const { partition } of partitions) {
            this.#positions.delete(partition);
            history.write({ kind: 'assigned', load, member: this.#name, partition });
          }
        },
        // The partitions still belong to this member until this callback returns.
        onRevoked: async (partitions) => await this.#commit(partitions.map(({ partition }) => partition)),
        onLost: (partitions) => {
          for (const { partition } of partitions) this.#positions.delete(partition);
        },
      },
    });
  }

  async #read(consumer: Consumer<string, string>): Promise<void> {
    let committedAtMs = performance.now();
    for await (const { messages } of consumer.batches()) {
      for (const message of messages) this.#polled(message);
      if (performance.now() - committedAtMs < COMMIT_INTERVAL_MS) continue;
      await this.#commit([...this.#positions.keys()]);
      committedAtMs = performance.now();
    }
  }

  #polled(message: Message<string, string>): void {
    const { history, load } = this.#context;
    const { partition, offset, key } = message;
    const sequence = sequenceOf(message);
    const record = { load, member: this.#name, partition, offset: Number(offset), key: key ?? '', sequence };
    history.write({ kind: 'polled', atMs: history.atMs, ...record });
    this.#positions.set(partition, offset + 1n);
    this.#onRead(partition, offset + 1n);
  }

  async #commit(partitions: readonly number[]): Promise<void> {
    const { topic, history, load } = this.#context;
    const offsets = partitions.flatMap((partition) => {
      const offset = this.#positions.get(partition);
      return offset === undefined ? [] : [{ topic, partition, offset }];
    });
    if (offsets.length === 0) return;
    for (const { partition } of offsets) this.#positions.delete(partition);
    try {
      await this.#consumer?.commit(offsets);
    } catch (error) {
      if (error instanceof MoldauError && NOT_MINE.has(error.code)) return;
      throw error;
    }
    for (const { partition, offset } of offsets) {
      history.write({ kind: 'committed', load, member: this.#name, partition, offset: Number(offset) });
    }
  }
}
