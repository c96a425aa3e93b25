import { stringifiable } from '@moldau/base';
import type { Message } from '../../core/records/record.ts';

/** The last record of each key, in the order of the log: what a complete compaction would leave. */
export class LatestRecords {
  readonly #records = new Map<string | bigint, Message>();

  add(message: Message): void {
    const { key, value, headers, offset } = message;
    const id = key?.join() ?? offset;
    this.#records.delete(id);
    // The bytes are views, which would keep their whole fetch in memory.
    this.#records.set(
      id,
      stringifiable({
        ...message,
        key: copyOf(key),
        value: copyOf(value),
        headers: headers.map((header) => ({ ...header, value: copyOf(header.value) })),
      }),
    );
  }

  values(): Iterable<Message> {
    return this.#records.values();
  }
}

function copyOf(bytes: Uint8Array | null): Uint8Array | null {
  return bytes && new Uint8Array(bytes);
}
