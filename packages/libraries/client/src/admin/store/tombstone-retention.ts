import { topicCompaction } from '@moldau/base';
import { unlessWithheld } from '../../core/base/errors.ts';
import type { BaseClient } from '../base-client.ts';

/** Kafka's default of `delete.retention.ms`. It counts where the cluster does not show the configs. */
const DEFAULT_MS = 86_400_000;
/** Time after which the configs are read again, if they are needed. */
const AGE_MS_MAX = 600_000;

/** How long a topic keeps its tombstones. Most readers never need to know, so it is looked up on demand. */
export class TombstoneRetention {
  readonly #client: BaseClient;
  readonly #topic: string;
  #known: { readonly ms: number; readonly atMs: number } | undefined;
  #isAsking = false;

  constructor(client: BaseClient, topic: string) {
    this.#client = client;
    this.#topic = topic;
  }

  /** Returns Infinity without compaction. Returns undefined while it is being looked up: call it again later. */
  ms(): number | undefined {
    const { clock, logger } = this.#client.ports;
    if (this.#known !== undefined && clock.wallMs() - this.#known.atMs < AGE_MS_MAX) return this.#known.ms;
    if (!this.#isAsking)
      this.#lookUp().catch((err: unknown) => logger.warn('consumer.retention_unknown', { topic: this.#topic, err }));
    return undefined;
  }

  async #lookUp(): Promise<void> {
    this.#isAsking = true;
    try {
      const found = await unlessWithheld(this.#client.admin().describeConfigs([{ type: 'topic', name: this.#topic }]));
      const value = (config: string) => found?.[0]?.entries.find(({ name }) => name === config)?.value;
      const isCompacted = value('cleanup.policy') === undefined || topicCompaction(value) !== 'none';
      const ms = isCompacted ? Number(value('delete.retention.ms') ?? DEFAULT_MS) : Infinity;
      this.#known = { ms, atMs: this.#client.ports.clock.wallMs() };
    } finally {
      this.#isAsking = false;
    }
  }
}
