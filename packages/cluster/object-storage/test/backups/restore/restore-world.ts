import { present, type StorageTuning, storageSecret } from '@moldau/base';
import { type Admin, Client, type RestoreDescription, type RestoreSpec } from '@moldau/client';
import type { GroupSettings } from '@moldau/coordinators';
import { type ClusterImage, isActive, topicByName } from '@moldau/metadata';
import { EVICTING, numbered, TieredWorld } from '../../support/tiered-world.ts';

export const RECORDS = numbered(30);
export const GARBAGE_COLLECTION_MS = 2000;

interface Setup {
  /** Shares its time and its bucket. */
  readonly beside?: TieredWorld;
  readonly brokers?: number;
  /** Default 16. */
  readonly tuning?: Partial<StorageTuning>;
  readonly secrets?: readonly string[];
}

/** A cluster with an admin client. */
export class RestoreWorld extends TieredWorld {
  readonly admin: Admin = new Client(this.client, { bootstrap: ['broker-1:19100'] }).admin();

  static async empty(
    seed: string,
    { beside, brokers = 1, secrets = ['secret'], tuning }: Setup = {},
  ): Promise<RestoreWorld> {
    const world = new RestoreWorld(seed, { garbageCollectionMs: GARBAGE_COLLECTION_MS, ...tuning }, beside);
    const { storageOf } = world;
    world.storageOf = (ports, id) => ({
      ...present(storageOf(ports, id), 'the storage'),
      secrets: secrets.map((text) => storageSecret(ports.crypto, text)),
    });
    await world.open(0);
    for (let id = 1; id <= brokers; id++) await world.start(id);
    return world;
  }

  /** Returns a cluster with a point. Only the bucket has the records of `t`, and the group `g` has read seven. */
  static async original(seed: string, setup: Setup = {}): Promise<RestoreWorld> {
    const world = await RestoreWorld.empty(seed, setup);
    await world.set({ 'backup.enable': 'true', 'backup.retention.ms': '0', 'log.undelete.retention.ms': '0' });
    await world.settle(
      world.admin.createTopics([
        {
          name: 't',
          partitions: 1,
          replicationFactor: setup.brokers ?? 1,
          configs: { ...EVICTING, 'segment.bytes': '4096' },
        },
      ]),
    );
    await world.#findTopic();
    await world.write(RECORDS);
    await world.settle(world.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 7n }]));
    await world.evicted();
    await world.point();
    return world;
  }

  get image(): ClusterImage {
    return this.controller.image;
  }

  async start(id: number, groups: Partial<GroupSettings> = {}): Promise<void> {
    await this.startBroker(id, { groups: { topicPartitions: 2, ...groups } });
    await this.until(() => isActive(this.image.brokers.get(id)));
  }

  destroy(): void {
    for (const id of this.image.brokers.keys()) this.kill(id);
  }

  set(configs: Record<string, string>): Promise<void> {
    const changes = Object.entries(configs).map(([setting, value]) => ({
      type: 'cluster' as const,
      name: '',
      setting,
      value,
    }));
    return this.settle(this.admin.alterConfigs(changes));
  }

  async point(): Promise<string> {
    return (await this.settle(this.admin.createBackup())).id;
  }

  request(from: RestoreWorld, spec: Partial<RestoreSpec> = {}): Promise<RestoreDescription> {
    return this.admin.restoreBackup({ storeId: from.image.storeId, ...spec });
  }

  async restore(from: RestoreWorld, spec?: Partial<RestoreSpec>): Promise<RestoreDescription> {
    await this.settle(this.request(from, spec));
    return await this.restored();
  }

  async restored(): Promise<RestoreDescription> {
    for (let polls = 0; ; polls++) {
      const restore = await this.settle(this.admin.describeRestore());
      if (polls === 100) throw new Error(`the restore does not end: ${JSON.stringify(restore)}`);
      if (restore?.isDone) return await this.#findTopic().then(() => restore);
      await this.run(200);
    }
  }

  /** Returns the records of `t` and the offset of `g`. A restart empties the cache first. */
  async content(): Promise<{ records: string[]; offset: bigint | undefined }> {
    await this.restart(this.leaderId);
    const [committed] = await this.settle(this.admin.listGroupOffsets('g'));
    return { records: await this.read(), offset: committed?.offset };
  }

  /** Deletes `t`, and lets all points with it expire. */
  async dropHistory(): Promise<void> {
    await this.settle(this.admin.deleteTopics(['t']));
    await this.point();
  }

  keys(folder: 'objects' | 'pins' | 'catalogs' | 'spares'): string[] {
    return [...this.bucket.objects.keys()].filter((key) => key.startsWith(`${this.image.storeId}/${folder}/`));
  }

  async #findTopic(): Promise<void> {
    this.topicId = present(topicByName(this.image, 't'), 'the topic').topicId;
    await this.served();
    await this.until(() => this.led.state.isr.length === this.led.state.replicas.length);
  }
}
