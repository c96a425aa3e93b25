import type { BatchRecord } from '@moldau/records';
import type { PartitionReader } from './fetch/partition-reader.ts';
import type { DecodedFields, FieldsReader } from './message-decoder.ts';

/** Records of a batch that are validated at the same time, once one of them is asynchronous. */
const AHEAD_MAX = 100;

/**
 * Lets a consumer, which takes its records synchronously, use asynchronous validators. The partition delivers nothing
 * until the results are there, and keeps its position meanwhile. Other partitions continue.
 */
export class AwaitedFields<K, V> {
  readonly #read: FieldsReader<K, V>;
  readonly #onReady: () => void;
  readonly #results = new WeakMap<BatchRecord, DecodedFields<K, V>>();

  constructor(read: FieldsReader<K, V>, onReady: () => void) {
    this.#read = read;
    this.#onReady = onReady;
  }

  /** Returns the key and value of the reader's next record; undefined if the reader must wait for them. */
  take(reader: PartitionReader, record: BatchRecord): DecodedFields<K, V> | undefined {
    const fields = this.#results.get(record) ?? this.#read(reader, record);
    // After a failure, the next loop validates the record again.
    this.#results.delete(record);
    if (!(fields instanceof Promise)) return fields;
    const { following, resume } = reader.suspend(AHEAD_MAX - 1);
    const others = following.filter((each) => !this.#results.has(each));
    const reads = [this.#keep(record, fields), ...others.map((each) => this.#keep(each, this.#read(reader, each)))];
    const ready = (): void => {
      resume();
      this.#onReady();
    };
    Promise.all(reads).then(ready, ready);
    return undefined;
  }

  async #keep(record: BatchRecord, fields: ReturnType<FieldsReader<K, V>>): Promise<void> {
    this.#results.set(record, await fields);
  }
}
