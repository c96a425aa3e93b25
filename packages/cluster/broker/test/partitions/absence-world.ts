import { present } from '@moldau/base';
import { string } from '@moldau/client';
import { METADATA_VERSION_DEFAULT, topicByName } from '@moldau/metadata';
import type { Partition } from '../../src/partitions/partition.ts';
import { QueueWorld } from '../support/queue-world.ts';

/** Tombstones and markers expire with the second compaction that covers them. */
export const PURGING = {
  'cleanup.policy': 'compact',
  'segment.bytes': '4096',
  'min.cleanable.dirty.ratio': '0',
  'delete.retention.ms': '0',
};
const CODECS = { key: string(), value: string() };

/** Three brokers with the topic `q`, which broker 1 leads. They compact twice a second. */
export class AbsenceWorld extends QueueWorld {
  readonly #plain = this.user.producer(CODECS);
  readonly #bank = this.user.producer({ ...CODECS, transactionalId: 'bank' });

  static async start(
    seed: string,
    configs: Readonly<Record<string, string>> = PURGING,
    level: number = METADATA_VERSION_DEFAULT,
  ): Promise<AbsenceWorld> {
    const one = { topicPartitions: 1 };
    const log = { checkpointMs: 300, tailBytesMax: 1000 };
    const world = new AbsenceWorld(seed, one, { retentionCheckMs: 500, log, groups: one, transactions: one });
    await world.open(3);
    world.controller.setClusterConfig('log.cleaner.backoff.ms', '500');
    world.controller.setMetadataVersion(level);
    world.topicId = world.controller.createTopic('q', [[1, 2, 3]], { 'min.insync.replicas': '1', ...configs });
    // The cleaners finish their default pause first.
    await world.run(15_000);
    return world;
  }

  async put(key: string, value: string | null): Promise<void> {
    await this.settle(this.#plain.send('q', { key, value }));
  }

  /** Aborts a transaction of which the broker has only the record. */
  async abortWithout(id: number): Promise<void> {
    const reason = new Error('aborted on purpose');
    const ended = this.#bank.transaction(async (transaction) => {
      await transaction.send('q', { key: 'ann', value: 'aborted' });
      this.stop(id);
      throw reason;
    });
    await this.settle(ended).catch((error: unknown) => {
      if (error !== reason) throw error;
    });
  }

  /** Commits records of one key, each of which closes a segment, and waits for the compactions. */
  async churn(count = 5): Promise<void> {
    for (let each = 0; each < count; each++) {
      await this.settle(this.#bank.transaction((open) => open.send('q', { key: 'tick', value: 'x'.repeat(3000) })));
      await this.run(1000);
    }
  }

  stop(id: number): void {
    this.kill(id);
    this.node(id).disk.losePower();
    this.controller.fence(id);
  }

  /** Makes the broker the leader, as soon as it is in sync. */
  async elect(id: number, topic = 'q'): Promise<void> {
    const state = () => present(topicByName(this.controller.image, topic)?.partitions[0], 'the partition');
    await this.until(() => state().isr.includes(id));
    this.controller.moveLeader(state().topicId, 0, id);
    await this.run(500);
  }

  /** Limits the rate at which replicas outside the ISR get records; undefined removes the limit. */
  throttle(bytesPerSecond: number | undefined): void {
    this.controller.setConfig('q', 'leader.replication.throttled.replicas', '*');
    this.controller.setClusterConfig('leader.replication.throttled.rate', String(bytesPerSecond ?? 1e9));
  }

  partition(id: number): Partition | undefined {
    return this.broker(id).replica(this.topicId, 0);
  }

  /** Returns the short values that a consumer with `read_committed` ends up with. */
  table(): Promise<Record<string, string>> {
    const read = async (): Promise<Record<string, string>> => {
      const table = new Map<string, string>();
      const consumer = this.user.consumer({ ...CODECS, assignments: [{ topic: 'q', from: 'earliest' }], until: 'end' });
      for await (const { key, value } of consumer) {
        if (value === null || value.length > 100) table.delete(String(key));
        else table.set(String(key), value);
      }
      return Object.fromEntries(table);
    };
    return this.settle(read());
  }

  copiedAnew(id: number): number | undefined {
    const samples = [...this.broker(id).metrics.samples()];
    return samples.find(({ name }) => name === 'moldau_broker_replicas_copied_anew_total')?.value;
  }
}
