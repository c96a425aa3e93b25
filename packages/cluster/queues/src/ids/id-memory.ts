import type { TopicId } from '@moldau/base';
import type { IdMemory } from './id-index.ts';

/** A topic may take this share of the memory that the other topics leave. So it cannot stop their jobs. */
const TOPIC_SHARE_MAX = 7 / 8;

/** The memory that the indexes of a broker share. */
export class BrokerIdMemory {
  readonly bytesMax: number;
  bytes = 0;
  readonly #topicBytes = new Map<TopicId, number>();

  constructor(bytesMax: number) {
    this.bytesMax = bytesMax;
  }

  of(topicId: TopicId): IdMemory {
    const own = (): number => this.#topicBytes.get(topicId) ?? 0;
    return {
      freeBytes: () => (this.bytesMax - this.bytes + own()) * TOPIC_SHARE_MAX - own(),
      take: (bytes) => {
        this.bytes += bytes;
        if (own() + bytes === 0) this.#topicBytes.delete(topicId);
        else this.#topicBytes.set(topicId, own() + bytes);
      },
    };
  }
}
