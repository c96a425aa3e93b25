import { stringifiable } from '@moldau/base';
import type { Message } from '../../core/records/record.ts';

/** The last record of each key, in the order of the log: what a complete compaction would leave. */
export class LatestRecords {
  readonly #records = new Map<string | bigint, Message>();

  add(message: Message): void {
    const { key, offset } = message;
    const id = key?.join() ?? offset;
    this.#records.delete(id);
    this.#records.set(id, keptMessage(message));
  }

  values(): Iterable<Message> {
    return this.#records.values();
  }
}

/** Copies the bytes of a message. They are views, which would keep their whole fetch in memory. */
export function keptMessage(message: Message): Message {
  const headers = message.headers.map(({ name, value }) => ({ name, value: copyOf(value) }));
  return stringifiable({ ...message, key: copyOf(message.key), value: copyOf(message.value), headers });
}

function copyOf(bytes: Uint8Array | null): Uint8Array | null {
  return bytes && new Uint8Array(bytes);
}
