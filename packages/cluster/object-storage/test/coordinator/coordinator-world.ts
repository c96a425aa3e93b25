import { present, RequestError, type StorageTuning, storageSecret, type UnaryMethod } from '@moldau/base';
import { BrokerWorld } from '@moldau/broker/test-support';
import { isActive, type PartitionState, TIER_STATE_TOPIC, topicByName } from '@moldau/metadata';
import { type ClusterProblem, ControllerService, PartitionChangeRecord, TierRoot } from '@moldau/proto';
import { SimObjectStore, SimRandom } from '@moldau/sim-host';
import type { ManifestAnswers, StorageCoordinatorClient } from '../../src/coordinator/coordinator-client.ts';
import type { ManifestKey } from '../../src/coordinator/coordinator-records.ts';
import { BlobWriter } from '../../src/formats/blob-writer.ts';
import { Bucket } from '../../src/formats/bucket.ts';
import { TIER_LIMITS_DEFAULT } from '../../src/formats/limits.ts';
import { objectKey } from '../../src/formats/object-key.ts';
import type { PartitionManifest } from '../../src/formats/partition-manifest.ts';

export const SAVE_MS = 1000;
export const GARBAGE_COLLECTION_MS = 4000;
/** It has no replica, and sends the requests of the test. */
const CALLER = 4;
/** The tiered topic lies on a broker that does not exist, so that the test can act as its leader. */
const ABSENT = 9;

interface Setup {
  readonly seed?: number;
  /** The replicas of `__tier_state`. */
  readonly replicas?: readonly number[];
  readonly partitions?: number;
  readonly tuning?: Partial<StorageTuning>;
}

/** Real storage coordinators with the real controller, and a simulated bucket. */
export class CoordinatorWorld extends BrokerWorld {
  readonly bucket: SimObjectStore = this.newBucket();
  topicId = '';
  #tuning: Partial<StorageTuning> = {};

  static async opened({
    seed = 1,
    replicas = [1, 2, 3],
    partitions = 2,
    tuning,
  }: Setup = {}): Promise<CoordinatorWorld> {
    const world = new CoordinatorWorld(seed);
    const { controller } = world;
    world.#tuning = { saveMs: SAVE_MS, garbageCollectionMs: GARBAGE_COLLECTION_MS, ...tuning };
    await world.settle(controller.open());
    for (const id of [...replicas, CALLER]) await world.start(id);
    controller.createTopic(TIER_STATE_TOPIC, [replicas], { 'cleanup.policy': 'compact' });
    const absent = Array.from({ length: partitions }, () => [ABSENT]);
    world.topicId = controller.createTopic('t', absent);
    await world.configure({ 'remote.storage.enable': 'true' });
    await world.until(() => controller.image.clusterManifest !== '');
    return world;
  }

  get coordinator(): StorageCoordinatorClient {
    return this.broker(CALLER).storageCoordinator.client;
  }

  /** The partition of `__tier_state`. */
  get state(): PartitionState {
    return present(topicByName(this.controller.image, TIER_STATE_TOPIC)?.partitions[0], 'the partition');
  }

  get problems(): ClusterProblem[] {
    return this.broker(this.state.leader).storageCoordinator.problems();
  }

  newBucket(): SimObjectStore {
    return new SimObjectStore(this.scheduler, new SimRandom('bucket'));
  }

  /** Starts the broker, again if it runs. */
  async start(id: number, of: { bucket?: SimObjectStore; secrets?: string[]; isWiped?: boolean } = {}): Promise<void> {
    const { bucket = this.bucket, secrets = ['first'] } = of;
    const before = this.controller.image.brokers.get(id);
    if (before !== undefined && this.node(id).broker !== undefined) this.stop(id);
    if (of.isWiped) this.node(id).disk.wipe();
    const objectStorage = {
      store: bucket.connect(this.client.timers, `broker-${id}`),
      location: 's3://history',
      secrets: secrets.map((text) => storageSecret(this.client.crypto, text)),
      tuning: this.#tuning,
    };
    await this.startBroker(id, { objectStorage });
    await this.until(() => isActive(this.controller.image.brokers.get(id)));
  }

  stop(id: number): void {
    this.kill(id);
    this.controller.fence(id);
  }

  /** Gives all replicas of `__tier_state` empty disks, and elects one. */
  async destroyCoordinators(of: Parameters<CoordinatorWorld['start']>[1] = {}): Promise<void> {
    const ids = this.state.replicas.map(({ brokerId }) => brokerId);
    for (const id of ids) this.stop(id);
    for (const id of ids) await this.start(id, { ...of, isWiped: true });
    const partitions = [{ topic: TIER_STATE_TOPIC, partition: 0 }];
    await this.ask(ControllerService.electLeaders, { partitions, unclean: true });
  }

  moveCoordinator(id: number): void {
    this.controller.moveLeader(this.state.topicId, 0, id);
  }

  raiseLeaderEpoch(): void {
    const value = PartitionChangeRecord.create({ topicId: this.topicId, bumpLeaderEpoch: true });
    this.controller.commit([{ record: { kind: 'partitionChange', value } }]);
  }

  ask<Request, Response>(method: UnaryMethod<Request, Response>, request: Request): Promise<Response> {
    const channel = this.client.rpc.connect(this.controller.address, { purpose: 'client', clientId: 'test' });
    return this.settle(channel.call(method, request, { timeoutMs: 5000 }));
  }

  async configure(configs: Record<string, string>): Promise<void> {
    const of = { resourceType: 'topic', resourceName: 't', listChange: 'unspecified' } as const;
    const changes = Object.entries(configs).map(([name, value]) => ({ ...of, name, value }));
    await this.ask(ControllerService.alterConfigs, { changes, resources: [], validateOnly: false, force: false });
    await this.run(50);
  }

  key(partition = 0): ManifestKey {
    return { tierId: topicByName(this.controller.image, 't')?.tierId ?? '', partition };
  }

  /** Repeats the call until a storage coordinator answers. */
  async call(send: (client: StorageCoordinatorClient) => Promise<ManifestAnswers>): Promise<ManifestAnswers> {
    for (let attempt = 0; ; attempt++) {
      try {
        return await this.settle(send(this.coordinator));
      } catch (error) {
        if (!(error instanceof RequestError) || attempt === 100) throw error;
      }
      await this.run(200);
    }
  }

  openManifest(key: ManifestKey = this.key(), leaderEpoch = 0): Promise<ManifestAnswers> {
    return this.call((client) => client.open([{ key, leaderEpoch }]));
  }

  /** Opens the manifest and puts a root. Returns the commit that makes the manifest end there. */
  async prepare(
    end: number,
    key: ManifestKey = this.key(),
  ): Promise<Parameters<StorageCoordinatorClient['commit']>[0][0]> {
    const opened = await this.openManifest(key);
    const secrets = ['first', 'second'].map((text) => storageSecret(this.client.crypto, text));
    const bucket = new Bucket(this.client, { store: this.bucket.connect(this.client.timers, 'test'), secrets });
    const writer = new BlobWriter(this.client, bucket, opened, TIER_LIMITS_DEFAULT);
    const root = await writer.packed('root', TierRoot.encode(TierRoot.create({})));
    await this.settle(writer.finish());
    return { key, manifest: { ...manifestOf(opened), root, end, stableEnd: end }, generation: root.generation };
  }

  async upload(end: number, key?: ManifestKey): Promise<ManifestAnswers> {
    const item = await this.prepare(end, key);
    return this.call((client) => client.commit([item]));
  }

  hasRoot({ root }: PartitionManifest): boolean {
    return root !== undefined && this.bucket.objects.has(objectKey(root));
  }

  keys(folder: 'catalogs' | 'objects'): string[] {
    return [...this.bucket.objects.keys()].filter((key) => key.includes(`/${folder}/`));
  }
}

export function manifestOf({ answers: [answer] }: ManifestAnswers): PartitionManifest {
  if (answer === undefined || 'error' in answer)
    throw new Error(`the storage coordinator has answered ${answer?.error}`);
  return answer.manifest;
}
