import { present, type StorageTuning, utf8Decode, utf8Encode } from '@moldau/base';
import type { ForkSpec, MadeTopic } from '@moldau/client';
import { METADATA_VERSION_DEFAULT, topicByName } from '@moldau/metadata';
import { PointWorld } from '../points/point-world.ts';

/** No round comes by itself. */
export const RARE_ROUNDS = { roundMs: 600_000, saveMs: 600_000, garbageCollectionMs: 600_000 };
export const THREE_COLLECTIONS_MS = 8000;
export const HOUR_MS = 3_600_000;

/** A cluster with the tiered topic `t`, and without restore points. */
export class ForkWorld extends PointWorld {
  static async tiered(
    seed: string,
    configs: Record<string, string> = {},
    tuning: Partial<StorageTuning> = {},
  ): Promise<ForkWorld> {
    const world = new ForkWorld(seed, tuning);
    await world.begin({ ...configs, 'segment.bytes': '4096' });
    await world.configure({ 'remote.storage.enable': 'true' });
    await world.uploaded();
    return world;
  }

  /** At the newest level, and with a second topic `other`, which is not tiered. */
  static async newest(seed: string, tuning: Partial<StorageTuning> = {}): Promise<ForkWorld> {
    const world = await ForkWorld.tiered(seed, {}, tuning);
    world.controller.setMetadataVersion(METADATA_VERSION_DEFAULT);
    await world.settle(world.admin.createTopics([{ name: 'other', partitions: 1 }]));
    return world;
  }

  /** Gives each partition of an internal topic another leader. */
  moveCoordinators(topic: string): void {
    for (const { topicId, partition, leader } of topicByName(this.controller.image, topic)?.partitions ?? [])
      this.controller.moveLeader(topicId, partition, (leader % 3) + 1);
  }

  get nowMs(): number {
    return Math.floor(this.client.clock.wallMs());
  }

  get objects(): string[] {
    return [...this.bucket.objects.keys()].filter((key) => key.includes('/objects/'));
  }

  /** The objects of sealed extents. The packs of these tests are smaller. */
  get extents(): string[] {
    return this.objects.filter((key) => {
      const object = present(this.bucket.objects.get(key), key);
      return object[1] === 1 && object.length > 1000;
    });
  }

  has(topic: string): boolean {
    return topicByName(this.controller.image, topic) !== undefined;
  }

  /** Turns the methods that are about one partition to this topic. */
  async turnTo(topic: string): Promise<void> {
    this.topicId = present(topicByName(this.controller.image, topic), topic).topicId;
    await this.served();
    await this.until(() => this.led.isr.length === this.led.state.replicas.length);
  }

  fork(spec: Partial<ForkSpec> = {}): Promise<MadeTopic> {
    return this.settle(this.admin.forkTopic({ source: 't', name: 'f', ...spec }, { timeoutMs: 10_000 }));
  }

  delete(...topics: string[]): Promise<void> {
    return this.settle(this.admin.deleteTopics(topics));
  }

  async deleted(): Promise<string[]> {
    return (await this.settle(this.admin.listDeletedTopics())).map(({ name }) => name);
  }

  /** Returns each committed `key=value`, as our consumer reads it. */
  pairs(topic: string): Promise<string[]> {
    const read = async (): Promise<string[]> => {
      const consumer = this.user.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end' });
      const pairs: string[] = [];
      for await (const { key, value } of consumer)
        pairs.push([key, value].map((each) => each && utf8Decode(each)).join('='));
      await consumer.close();
      return pairs;
    };
    return this.settle(read());
  }
}

export function record(value: string | number): { key: Uint8Array; value: Uint8Array } {
  return { key: utf8Encode('k'), value: utf8Encode(String(value)) };
}
